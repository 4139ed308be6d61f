import type { GradedScenario } from '../../../engine/parent/score/score.ts';

/** Says why a scenario didn't pass, for an assertion's message. Returns nothing for a pass. */
export const describeFailure = ({ id, verdict, failure }: GradedScenario) =>
  verdict === 'pass' ? [] : [{ id, verdict, why: failure?.violation ?? failure?.text }];
