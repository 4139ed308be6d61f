import { GraderFault } from '../util/grader-fault.ts';
import type { HostPool } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, Seed } from '../engine/protocol/messages.ts';
import type { Program } from '../engine/parent/submission/submission.ts';

/**
 * Runs one seed for an audit of a suite.
 * @returns undefined if the program or the scenario kept the run from finishing
 * @throws GraderFault if the host failed, which must not count as a passed audit
 */
export async function runSeed(
  workers: HostPool,
  program: Program,
  scenario: string,
  seed: Seed,
): Promise<ScenarioResult | undefined> {
  const outcome = await workers.run(program, {
    type: 'run',
    scenario,
    seeds: [seed],
    keepGoing: false,
    rerunRate: 0,
    tailSize: 1,
    skipsEndlessTrace: true,
    maxTracedEvents: 0,
    watchesSuite: true,
    studentLabs: program.studentLabs.map(({ id }) => id),
  });
  if (outcome.kind === 'broken' && outcome.interruptedBy !== undefined)
    throw new GraderFault(`The suite's scenario ${scenario} couldn't be checked: ${outcome.error}`);
  return outcome.kind === 'result' ? outcome.result : undefined;
}
