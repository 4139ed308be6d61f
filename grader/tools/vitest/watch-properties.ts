import path from 'node:path';
import type { Plugin } from 'vitest/config';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { ROOT } from '../../course/roots.ts';

const locate = (file: string): string => toPosixPath(path.join(ROOT, file));

const WRAPPER = locate('grader/tools/vitest/fast-check.ts');
const HIDDEN_FILES = [WRAPPER, locate('grader/engine/run/watched-property.ts')];

/** A vitest plugin that gives tests a fast-check whose false properties can't go unnoticed. */
export const watchProperties = (): Plugin => ({
  name: 'watch-properties',
  enforce: 'pre',
  config: ({ test }) => ({
    test: {
      // A failure should quote the test's line, and not the wrapper's.
      onStackTrace: (error, frame) =>
        !HIDDEN_FILES.includes(frame.file) && test?.onStackTrace?.(error, frame),
    },
  }),
  resolveId: (specifier, importer) =>
    specifier === 'fast-check' && importer !== WRAPPER ? WRAPPER : undefined,
});
