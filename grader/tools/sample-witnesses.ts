import { createDice } from '#harness';
import { runConcurrently } from '../util/run-concurrently.ts';
import { deriveSeedKey } from '../engine/parent/scenarios/salt.ts';
import { createSeed } from '../engine/protocol/seeds.ts';
import type { SeedLimits } from '../engine/parent/scenarios/seed-limits.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import { runSoakSeeds, type SoakOptions, type SoakSubject } from './soak-pieces.ts';
import { listWitnessOdds, sumChances, type WitnessSample } from './witness-odds.ts';

/**
 * The maximum sample size. A coverage condition (witness) that needs more runs than this is too
 * rare, and its scenario should be fixed.
 */
const MAX_RUNS = 200;

export type SampledPiece = SoakSubject & {
  readonly limits: SeedLimits;
  readonly sample: WitnessSample;
  /** The highest acceptable chance of missing a witness: this scenario's share of the total. */
  readonly maxChance: number;
};

/** A scenario without witnesses still gets one run, so that the soak tries every piece. */
export const needsMoreRuns = ({ sample, limits, maxChance }: SampledPiece): boolean =>
  sample.runs === 0 ||
  (sample.runs < MAX_RUNS && sumChances(listWitnessOdds(sample, limits)) > maxChance);

/** Adds one run to the sample. @returns what went wrong, if anything */
async function addRun(
  piece: SampledPiece,
  runner: TaskRunner,
  salt: string,
): Promise<string | undefined> {
  const { name, scenario, limits, sample } = piece;
  const key = deriveSeedKey(salt, `${name} ${scenario}`, sample.runs);
  // Pick the seed number at random. Scenarios branch on that number, so consecutive numbers
  // wouldn't give independent samples.
  const number = createDice(key, 'seed number').integer(1, limits.maxSeeds);
  const seed = createSeed(scenario, number, key);
  const result = await runSoakSeeds(piece, [{ number, seed }], runner);
  if (typeof result === 'string') return `${result} (--seed ${number} --seed-key ${key})`;
  sample.runs++;
  sample.events += result.events;
  for (const witness of result.witnessed) sample.hits[witness] = (sample.hits[witness] ?? 0) + 1;
  return undefined;
}

/**
 * Samples runs of each piece (one program in one scenario). Stops once the sample shows that
 * grading is sufficiently unlikely to miss a coverage condition. It also stops after `MAX_RUNS`
 * runs, when a run fails, or when time is up.
 * @returns a message for each piece that failed
 */
export async function sampleWitnesses(
  pieces: readonly SampledPiece[],
  runner: TaskRunner,
  { salt, isOver, keep }: Omit<SoakOptions, 'print'>,
): Promise<string[]> {
  const failed: string[] = [];
  await runConcurrently(pieces.filter(needsMoreRuns), runner.jobs, async (piece) => {
    if (isOver()) return;
    let problem: string | undefined;
    while (problem === undefined && needsMoreRuns(piece) && !isOver())
      problem = await addRun(piece, runner, salt);
    if (problem !== undefined) failed.push(`✗ ${piece.name} ${piece.scenario}: ${problem}`);
    keep();
  });
  return failed;
}
