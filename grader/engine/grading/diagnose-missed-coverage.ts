import type { GradedScenario } from './score.ts';

/**
 * Looks for a rule violation that explains a `vacuous` row (one that missed a coverage condition).
 * If there is one, the row reports that rule and its run. The score and digests don't change.
 * @param runAgain runs the scenario with the rules from `withDiagnosticRules`
 */
export async function diagnoseMissedCoverage(
  row: GradedScenario,
  runAgain: () => Promise<GradedScenario>,
): Promise<GradedScenario> {
  if (row.verdict !== 'vacuous') return row;
  const { verdict, failure } = await runAgain();
  if (verdict !== 'fail' || !failure?.violation) return row;
  return { ...row, verdict, failure: { ...failure, isFromDiagnosticRerun: true } };
}
