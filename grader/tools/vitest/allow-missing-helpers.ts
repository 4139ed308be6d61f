import path from 'node:path';
import type { Plugin } from 'vitest/config';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { OPEN_TEST, rewriteImports } from '../../engine/parent/submission/rewrite-imports.ts';

const RUNNER = path.join(import.meta.dirname, '../../engine/host/tasks/table-runner.ts');

/**
 * A vitest plugin that lets an open test file load without the skeleton's helper functions.
 * @param folder where the student's files are, if not next to the tests
 */
export const allowMissingHelpers = (folder?: string): Plugin => ({
  name: 'allow-missing-helpers',
  enforce: 'pre',
  transform(text, id) {
    if (!OPEN_TEST.test(id)) return undefined;
    const loader = { name: 'importForTest', from: toPosixPath(RUNNER) } as const;
    return { code: rewriteImports(text, id, folder ?? path.dirname(id), loader), map: null };
  },
});
