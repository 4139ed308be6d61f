import path from 'node:path';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import { ROOT } from '../../course/paths.ts';
import { useOriginals } from '../../course/use-originals.mjs';

/** Source code for each entry point, keyed by name. Imports resolve from the repository root. */
export type Entries = Readonly<Record<string, string>>;

const PREFIX = 'entry:';

const provideEntries = (entries: Entries): Plugin => ({
  name: 'entries',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^entry:/ }, ({ path: name }) => ({ path: name, namespace: 'entry' }));
    onLoad({ filter: /.*/, namespace: 'entry' }, ({ path: name }) => ({
      contents: entries[name.slice(PREFIX.length)] ?? '',
      resolveDir: ROOT,
      loader: 'ts',
    }));
  },
});

/** Bundles several browser scripts in one build, so that shared files are read only once. */
export async function bundleEntries(
  entries: Entries,
  { plugins = [], ...options }: BuildOptions,
): Promise<Entries> {
  const { outputFiles = [] } = await build({
    entryPoints: Object.keys(entries).map((name) => ({ in: PREFIX + name, out: name })),
    outdir: ROOT,
    absWorkingDir: ROOT,
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    write: false,
    logLevel: 'silent',
    ...options,
    plugins: [provideEntries(entries), ...plugins, useOriginals(ROOT)],
  });
  return Object.fromEntries(
    outputFiles.map(({ path: file, text }) => [path.basename(file, '.js'), text]),
  );
}
