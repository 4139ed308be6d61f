import type { Problem } from '../problem.ts';
import { lineAt, type Diagnostic } from './read-diagnostics.ts';
import type { FileTree } from './tree.ts';

/** The compiler's codes for a name, a module, an export or an overridden member that's missing. */
const MISSING_NAME = new Set([2304, 2305, 2307, 2459, 2552, 2614, 2724, 4113, 4117]);
const TEST_FILE = /^grader\/tests\/|\.test\.ts$/;

/**
 * Finds the names, imports and overrides in tests that don't exist. Tests aren't type-checked, so
 * otherwise a rename could break a slow test, and nobody would know until the complete run.
 */
export const findMissingNames = (diagnostics: readonly Diagnostic[], tree: FileTree): Problem[] =>
  diagnostics
    .filter(({ file, code }) => MISSING_NAME.has(code) && TEST_FILE.test(file))
    .map(({ file, start, text }) => ({ file, line: lineAt(tree.read(file), start), text }));
