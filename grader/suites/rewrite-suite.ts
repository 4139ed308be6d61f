import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { isInside } from '../util/find-file.ts';
import { isCourseSource } from './course-imports.ts';

/**
 * Whether `file` is the suite's own code, rather than the course's or a package's. A suite may be
 * inside the course or contain it, and may import helpers from other folders.
 */
const isSuiteFile = (file: string, folder: string): boolean =>
  isCourseSource(file)
    ? isCourseSource(folder) && isInside(file, folder)
    : !path.relative(folder, file).split(path.sep).includes('node_modules') &&
      (isInside(file, folder) || !file.split(path.sep).includes('node_modules'));

/** A bundler plugin that instruments a suite's modules. It's never used to compute scores. */
export const rewriteSuite = (
  name: string,
  folder: string,
  rewrite: (source: string, file: string) => string,
): Plugin => ({
  name,
  setup(hooks) {
    hooks.onLoad({ filter: /\.m?[jt]s$/ }, ({ path: file }) =>
      isSuiteFile(file, folder)
        ? { contents: rewrite(fs.readFileSync(file, 'utf8'), file), loader: 'ts' }
        : undefined,
    );
  },
});
