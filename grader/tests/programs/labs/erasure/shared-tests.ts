/** Tests that a lab's final check detects data loss, by erasing all data just before it is read. */
import { expect, test } from 'vitest';
import { createSeed } from '../../../../engine/protocol/seeds.ts';
import { runOnce } from '../../../../engine/run/run.ts';
import { countDefaultSeeds } from '../../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import { hasFinalCheck } from '../../../../kit/scenario.ts';
import type { Story } from '../../../../kit/story.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';

export type ErasableProgram<S extends Story> = {
  /** A program that behaves correctly until `erase` is called. */
  readonly program: NodeProgram;
  /**
   * Called between a scenario's `run` and its final check. It can erase the data immediately, or
   * arrange to erase it on a later event.
   */
  readonly erase: (story: S) => void | Promise<void>;
};

type ErasureOptions<S extends Story> = {
  /** The rules that may report the loss. */
  readonly rules: readonly string[];
  /**
   * Rules to disable, since they would fail merely because replicas are erased at different points.
   */
  readonly ignoredRules?: readonly string[];
  /** Called once per run. */
  readonly create: () => ErasableProgram<S>;
};

/**
 * Registers one test per scenario. The scenario must detect the data loss on at least one seed,
 * unless it opts out of the final check.
 */
export async function testErasure<S extends Story>(
  labId: string,
  { rules, ignoredRules: ignored = [], create }: ErasureOptions<S>,
): Promise<void> {
  const lab = findLab(labId);
  const kit = await loadKit(labId);

  test.each(await readSuite(lab))('$id survives only if it opts out', async ({ id, scenario }) => {
    const seeds = hasFinalCheck(scenario) ? countDefaultSeeds(lab, scenario) : 1;
    const ignoredRules = [...(scenario.ignoredRules ?? []), ...ignored];
    let result = 'pass';
    for (let i = 1; i <= seeds && result === 'pass'; i++) {
      const { program, erase } = create();
      let hasReachedEnd = false;
      const run = async (story: S): Promise<void> => {
        await scenario.run(story as never);
        hasReachedEnd = true;
        await erase(story);
      };
      const options = { kit, program, seed: createSeed(id, i), studentLabs: [] };
      const outcome = await runOnce({ ...options, scenario: { ...scenario, ignoredRules, run } });
      result = outcome.violation?.rule ?? outcome.error ?? outcome.verdict;
      expect(hasReachedEnd, `before the erasure: ${result}`).toBe(true);
    }
    expect(hasFinalCheck(scenario) ? rules : ['pass']).toContain(result);
  });
}
