import { shownRun } from '../score/shown-run.ts';
import type { GradedScenario } from '../score/score.ts';

/** What happened in a scenario. A row of a saved report has this shape too. */
export type ResultSummary = Pick<GradedScenario, 'id' | 'steps' | 'verdict'> & {
  readonly failure?: { readonly rule?: string | undefined; readonly text?: string | undefined };
};

export function summarizeResult({ id, steps, verdict, failure }: GradedScenario): ResultSummary {
  const { rule, text = failure?.text } = (failure && shownRun(failure)?.violation) ?? {};
  return { id, steps, verdict, failure: { rule, text } };
}
