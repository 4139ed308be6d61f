/** Describes why a suite's scenario rejected a program. */
import type { GradedScenario } from '../engine/parent/score/score.ts';
import { suiteFlag } from '../engine/parent/submission/program-flags.ts';
import { findSourceLine } from './find-source-line.ts';
import { withSuiteFlag } from '../engine/parent/score/hide-scenarios.ts';
import { formatPlace } from './read-modules.ts';

export const brokenRule = ({ failure, verdict }: GradedScenario): string =>
  failure?.violation?.rule ?? verdict;

/** Returns the failure's message, with its place in the suite, and the command that replays it. */
export function explainFailure(folder: string, row: GradedScenario): string[] {
  if (row.verdict === 'nondeterministic')
    return ['Two runs of one seed differed. Look for Math.random, Date, or state outside run().'];
  const { violation, text, trace, replay } = withSuiteFlag(row, suiteFlag(folder)).failure ?? {};
  const source = findSourceLine(trace?.run.stack ?? '', folder);
  const prefix = source ? `${formatPlace(folder, source.file, source.line)}: ` : '';
  const message = violation?.text ?? text;
  return [...(message ? [prefix + message] : []), ...(replay ? [`Replay: ${replay}`] : [])];
}
