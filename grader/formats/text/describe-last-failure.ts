import { hasFailed } from '../../engine/parent/score/part-state.ts';
import type { GradedScenario } from '../../engine/parent/score/score.ts';
import {
  summarizeResult,
  type ResultSummary,
} from '../../engine/parent/explain/summarize-result.ts';
import type { ReplayResult } from '../../engine/protocol/messages.ts';
import { NO_THROW } from '../../kit/monitor.ts';

/** The failure that the last report showed, and a replay of its run with the current code. */
export type LastFailure = ResultSummary & { readonly replay?: ReplayResult | undefined };

const nameFailure = ({ verdict, failure }: ResultSummary): string => failure?.rule ?? verdict;

/** Says so if the last failure is gone although its scenario still fails, as the score can't. */
export function describeLastFailure(
  last: LastFailure,
  rows: readonly GradedScenario[],
): string | undefined {
  const row = rows.find(({ id }) => id === last.id);
  if (!row || !hasFailed(row) || row.verdict === 'broken') return undefined;
  const { verdict, violation } = last.replay?.run ?? {};
  if (verdict === 'pass')
    return `The run that failed last time now passes, but ${row.id} fails in a different run.`;
  const before = nameFailure(last);
  const now = nameFailure(summarizeResult(row));
  if (violation?.rule === before)
    return before === NO_THROW && violation.text !== last.failure?.text
      ? `The run of ${row.id} that failed last time no longer ends with the same error.`
      : undefined;
  if (now === before) return undefined;
  return `${row.id} now fails in a different way: ${now} instead of ${before}.`;
}
