import path from 'node:path';
import type { Plugin, ResolveResult } from 'esbuild';
import { isInside } from '../util/find-file.ts';
import { packageFolder, ROOT } from '../course/paths.ts';
import { importFromCourse } from '../course/import-from-course.mjs';

const RUNTIME = path.join(ROOT, 'grader/engine/host/assertions');

export const isCourseSource = (file: string): boolean =>
  ['grader', 'labs', 'solutions'].some((name) => isInside(file, path.join(ROOT, name)));

/**
 * A bundler plugin that resolves the course's `#` imports, such as `#kit/lab3`, for files outside
 * the course. It also inlines source maps, so that stack traces can be mapped to those files.
 */
export const courseImports = (suiteFolder: string): Plugin => ({
  name: 'course-imports',
  setup(hooks) {
    hooks.initialOptions.sourcemap = 'inline';
    hooks.initialOptions.sourcesContent = false;
    // Hundreds of files import `#harness`, and each call to `resolve` reads the folders anew.
    const resolved = new Map<string, Promise<ResolveResult>>();
    hooks.onResolve({ filter: /^#/ }, ({ path: specifier, kind, resolveDir }) => {
      if (resolveDir === ROOT) return undefined;
      const result =
        resolved.get(specifier) ?? hooks.resolve(specifier, { kind, resolveDir: ROOT });
      resolved.set(specifier, result);
      return result;
    });
    hooks.initialOptions.nodePaths = [path.dirname(packageFolder('zod'))];
    hooks.onResolve({ filter: /^vitest$/ }, () => ({ path: path.join(RUNTIME, 'vitest.ts') }));
    hooks.onResolve({ filter: /^fast-check$/ }, ({ importer }) =>
      isInside(importer, RUNTIME) ? undefined : { path: path.join(RUNTIME, 'fast-check.ts') },
    );
    // Give the course's code a separate `assert`, so that its failures aren't blamed on a student.
    hooks.onResolve({ filter: /^(node:)?assert(\/strict)?$/ }, ({ path: name, importer }) =>
      isCourseSource(importer) && ![suiteFolder, RUNTIME].some((dir) => isInside(importer, dir))
        ? { path: name, namespace: 'course-assert' }
        : undefined,
    );
    hooks.onLoad({ filter: /./, namespace: 'course-assert' }, ({ path: name }) => ({
      contents: `module.exports = require('./assert.ts').NODE_MODULES['${name}'];`,
      resolveDir: path.join(ROOT, 'grader/engine/language'),
    }));
    // These packages always resolve to the course's copies, whichever file imports them.
    return importFromCourse(ROOT, ['zod', 'ses', 'esbuild']).setup(hooks);
  },
});

/** Resolves a path in a source map, which esbuild writes relative to the build folder. */
export const resolveSource = (source: string): string => path.resolve(ROOT, source);
