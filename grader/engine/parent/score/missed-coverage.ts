import type { GradedScenario } from './score.ts';

/**
 * Handles a scenario whose runs never reached the situation that it tests (the verdict `vacuous`).
 * The cause is often a bug that the scenario's own rules don't detect, so this reruns it with extra
 * rules. If one is violated, the result shows that violation instead, with the same score.
 */
export async function diagnoseMissedCoverage(
  result: GradedScenario,
  rerunWithExtraRules: () => Promise<GradedScenario>,
): Promise<GradedScenario> {
  if (result.verdict !== 'vacuous') return result;
  const { verdict, failure } = await rerunWithExtraRules();
  if (verdict !== 'fail' || !failure?.violation) return result;
  return { ...result, verdict, failure: { ...failure, isFromDiagnosticRerun: true } };
}
