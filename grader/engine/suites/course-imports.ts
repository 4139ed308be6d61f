import path from 'node:path';
import type { Plugin } from 'esbuild';
import { isInside } from '../loader/find-file.ts';
import { packageFolder, ROOT } from '../paths.ts';
import { importFromCourse } from '../loader/import-from-course.mjs';

const RUNTIME = path.join(ROOT, 'grader/engine/suites/runtime');

export const isCourseSource = (file: string): boolean =>
  ['grader', 'labs', 'solutions'].some((name) => isInside(file, path.join(ROOT, name)));

/**
 * Lets files outside of the course import what the course names with a `#`: `#kit/lab3` is the same
 * module for them as for a scenario of the course. With it, stacks can be mapped to their lines.
 */
export const courseImports = (suiteFolder: string): Plugin => ({
  name: 'course-imports',
  setup(hooks) {
    hooks.initialOptions.sourcemap = 'inline';
    hooks.initialOptions.sourcesContent = false;
    hooks.onResolve({ filter: /^#/ }, ({ path: wanted, kind, resolveDir }) =>
      resolveDir === ROOT ? undefined : hooks.resolve(wanted, { kind, resolveDir: ROOT }),
    );
    hooks.initialOptions.nodePaths = [path.dirname(packageFolder('zod'))];
    hooks.onResolve({ filter: /^vitest$/ }, () => ({ path: path.join(RUNTIME, 'vitest.ts') }));
    // The course's code gets a different assert, so that its failures never cost a student points.
    hooks.onResolve({ filter: /^(node:)?assert(\/strict)?$/ }, ({ path: name, importer }) =>
      isCourseSource(importer) && ![suiteFolder, RUNTIME].some((one) => isInside(importer, one))
        ? { path: name, namespace: 'course-assert' }
        : undefined,
    );
    hooks.onLoad({ filter: /./, namespace: 'course-assert' }, ({ path: name }) => ({
      contents: `module.exports = require('./assert.ts').NODE_MODULES['${name}'];`,
      resolveDir: path.join(ROOT, 'grader/engine/language'),
    }));
    // A package is the one that the course has installed, wherever it is imported.
    return importFromCourse(ROOT, ['zod', 'ses', 'esbuild']).setup(hooks);
  },
});

/** Where a path of a bundle's map leads: esbuild writes it relative to the folder it built for. */
export const resolveSource = (source: string): string => path.resolve(ROOT, source);
