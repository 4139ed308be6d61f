/** Keeps a final check from requiring a recovery that the scenario's step doesn't cover. */
import type { NodeId } from '#harness';
import { lastStepOf, type Scenario } from './scenario.ts';
import type { Story } from './story.ts';

/** Something that a scenario did, and the first step at which a program must recover from it. */
export type Setback = { readonly what: string; readonly step: string };

export const hasRestarted = ({ world }: Story, node: NodeId): boolean =>
  (world.nodes.get(node)?.lifeCount ?? 0) > 1;

/**
 * Returns true, and warns the author, if the final check has to stop because of a setback.
 * Built-in scenarios, which leave `finalCheck` unset, never stop: each passes on its step's answer.
 */
export function stopsForLaterStep(story: Story, scenario: Scenario, setback: Setback): boolean {
  if (scenario.finalCheck !== true || lastStepOf(scenario) >= setback.step) return false;
  story.markUnfinished(`a program needn't recover from ${setback.what} until step ${setback.step}`);
  return true;
}
