/** The quick check that `class`, `gradescope` and `init` run before they write anything. */
import { formatCommand } from '../course/format-command.ts';
import { displayPath, gradingFolder } from '../course/paths.ts';
import type { Lab } from '../kit/manifest.ts';
import { quoteForShell } from '../util/quote-for-shell.ts';
import { UsageError } from '../util/usage-error.ts';
import type { CustomSuite } from './custom-suite.ts';
import { findMistakes, type CheckOptions } from './find-mistakes.ts';
import { findUntrackedInputs } from './outside-inputs.ts';

function describeMistakes(tests: CustomSuite | Lab, mistakes: readonly string[]): string[] {
  const lines = mistakes.map((text) => `✗ ${text}`);
  if (!('manifest' in tests))
    return [`The tests in ${displayPath(gradingFolder(tests))} can't be used:`, ...lines];
  const folder = displayPath(tests.folder) || '.';
  const details = `For details, run: ${formatCommand(`suite check ${quoteForShell(folder)}`)}`;
  return [`The suite ${folder} can't be used:`, ...lines, details];
}

/**
 * Checks the suites, and the labs whose own scenarios will be used.
 * @returns the warnings to print
 * @throws UsageError if any of them is known to give wrong grades
 * @throws GraderFault if the grader itself fails
 */
export async function precheck(
  all: readonly (CustomSuite | Lab)[],
  options: CheckOptions = {},
): Promise<string[]> {
  const errors: string[] = [];
  const warnings: string[] = [];
  for (const tests of all) {
    const mistakes = await findMistakes(tests, options);
    if (mistakes.length > 0) errors.push(...describeMistakes(tests, mistakes));
    else if ('manifest' in tests) warnings.push(...(await findUntrackedInputs(tests)));
  }
  if (errors.length > 0) throw new UsageError([...errors, 'Nothing was written.'].join('\n'));
  return warnings.map((text) => `! ${text}`);
}
