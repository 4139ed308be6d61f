/** Runs a part's table-driven *open tests* (the visible unit tests) in the sandbox. */
import type { Part } from '../../../kit/manifest.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import type { TaskRunner } from '../pool/host-pool.ts';
import type { Submission } from '../submission/submission.ts';
import type { OpenTestResult } from '../../protocol/open-test-result.ts';

type PartTestResults = { readonly part: string; readonly results: readonly OpenTestResult[] };

/** A test file normally takes a few milliseconds. */
const MAX_CPU_MS = 2000;

export async function runTableTests(
  part: Part,
  submission: Submission,
  runner: Pick<TaskRunner, 'run'>,
): Promise<OpenTestResult[]> {
  const results: OpenTestResult[] = [];
  for (const { name: title, bundle } of await submission.bundleTests(part)) {
    if (bundle instanceof Error) {
      results.push({ title, fileError: bundle.message.split('\n')[0] ?? '' });
      continue;
    }
    const task = { type: 'openTests', maxCpuMs: MAX_CPU_MS } as const;
    let outcome = await runner.run(bundle, task);
    // The results were lost with the host, so run the file again, up to the test that hung.
    if (outcome.kind === 'hung' && outcome.exceeded.events > 0)
      outcome = await runner.run(bundle, { ...task, hungTest: outcome.exceeded.events - 1 });
    if (outcome.kind === 'result' && 'tests' in outcome.result)
      results.push(...outcome.result.tests);
    else results.push({ title, fileError: "The file failed to load, or its tests didn't finish." });
  }
  return escapeControlChars(results);
}

/**
 * Runs the tests of `step` and all earlier steps, because a bug in an early part often goes
 * unnoticed until later. Stops at the first part that has a failing test.
 * @returns the failing part's results. If no test fails, returns the results of the first part
 *   whose tests couldn't be run, if any.
 */
export async function findFailingTests(
  parts: readonly Part[],
  step: string,
  submission: Submission,
  runner: Pick<TaskRunner, 'run'>,
): Promise<PartTestResults | undefined> {
  let notRun: PartTestResults | undefined;
  for (const part of parts.filter(({ id }) => id <= step)) {
    const all = await runTableTests(part, submission, runner);
    const results = all.filter(({ title }) => (findStepOfTest(title) ?? step) <= step);
    if (results.some(({ error }) => error !== undefined)) return { part: part.id, results };
    if (results.some(({ fileError }) => fileError)) notRun ??= { part: part.id, results };
  }
  return notRun;
}

/** Extracts the step from a test or group title such as `A3: a lost request`. */
export const findStepOfTest = (title: string): string | undefined =>
  /(?:^| > )([A-Z]\d): /.exec(title)?.[1];
