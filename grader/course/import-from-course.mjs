// Plain JavaScript, because commands start before a TypeScript loader is available.
import { pathToFileURL } from 'node:url';

const NESTED_RESOLVE = 'import-from-course';

/**
 * An esbuild plugin that keeps `packages` out of a bundle and imports them by absolute path, so
 * that the bundle works from any folder without a symlink to the course's node_modules.
 */
export const importFromCourse = (root, packages) => ({
  name: 'import-from-course',
  setup({ onResolve, resolve, initialOptions }) {
    // esbuild doesn't resolve packages that are listed as external.
    initialOptions.external &&= initialOptions.external.filter((name) => !packages.includes(name));
    const filter = new RegExp(`^(${packages.join('|')})(/|$)`);
    onResolve({ filter }, async ({ path: name, kind, pluginData }) => {
      if (pluginData === NESTED_RESOLVE) return undefined;
      const resolved = await resolve(name, { kind, resolveDir: root, pluginData: NESTED_RESOLVE });
      if (resolved.errors.length > 0) return { errors: resolved.errors };
      return { path: pathToFileURL(resolved.path).href, external: true };
    });
  },
});
