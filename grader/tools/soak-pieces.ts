import { runConcurrently } from '../util/run-concurrently.ts';
import { deriveSeed } from '../engine/parent/scenarios/salt.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, Seed } from '../engine/protocol/messages.ts';

/** The batch size. An interrupted soak loses only the batches in progress. */
const SEEDS_PER_TASK = 100;

/** One correct program in one scenario. */
export type SoakSubject = {
  readonly name: string;
  readonly scenario: string;
  readonly submission: string;
  /** Earlier labs for which this program uses something other than the reference solution. */
  readonly studentLabs?: readonly string[];
};

export type SoakPiece = SoakSubject & {
  /** The number of seeds to run. Seeds 1 to `progress.done` have passed so far. */
  readonly of: number;
  readonly progress: { done: number };
};

export type SoakOptions = {
  readonly salt: string;
  readonly isOver: () => boolean;
  /** Saves the progress of all pieces. */
  readonly keep: () => void;
  readonly print: (line: string) => void;
};

/** Returns the result if every seed passes, or else a description of what went wrong. */
export async function runSoakSeeds(
  { scenario, submission, studentLabs = [] }: SoakSubject,
  seeds: readonly Seed[],
  runner: TaskRunner,
): Promise<ScenarioResult | string> {
  const settled = await runner.run(
    { code: submission },
    { type: 'run', scenario, seeds, studentLabs, keepGoing: true, rerunRate: 0.05, tailSize: 1 },
  );
  if (settled.kind !== 'result') return JSON.stringify(settled);
  const failures = settled.result.failures.map(
    ({ number, run }) => `seed ${number} ${run.violation?.rule ?? run.error ?? run.verdict}`,
  );
  return failures.length > 0 ? failures.join(', ') : settled.result;
}

/** Runs a piece's next batch of seeds. Returns a description of any failure. */
async function runNextSeeds(
  piece: SoakPiece,
  runner: TaskRunner,
  salt: string,
): Promise<string | undefined> {
  const { scenario, of, progress } = piece;
  const seeds = Array.from({ length: Math.min(SEEDS_PER_TASK, of - progress.done) }, (_, i) => {
    const number = progress.done + i + 1;
    return { number, seed: deriveSeed(scenario, number, { salt }) };
  });
  const result = await runSoakSeeds(piece, seeds, runner);
  if (typeof result === 'string') return result;
  progress.done += seeds.length;
  return undefined;
}

/**
 * Runs the pieces round-robin, so that even a short soak tries all of them. Tasks are submitted
 * only when a host is free, because queued tasks would still run after the deadline.
 * @returns one line for each piece that failed
 */
export async function runSoakPieces(
  pieces: readonly SoakPiece[],
  runner: TaskRunner,
  { salt, isOver, keep, print }: SoakOptions,
): Promise<string[]> {
  const failed = new Map<SoakPiece, string>();
  const isOpen = (piece: SoakPiece): boolean =>
    piece.progress.done < piece.of && !failed.has(piece);
  while (pieces.some(isOpen) && !isOver()) {
    const round = pieces.filter(isOpen).toSorted((a, b) => a.progress.done - b.progress.done);
    await runConcurrently(round, runner.jobs, async (piece) => {
      if (isOver()) return;
      const title = `${piece.name} ${piece.scenario}`;
      const problem = await runNextSeeds(piece, runner, salt);
      if (problem === undefined) keep();
      else failed.set(piece, `✗ ${title}: ${problem}`);
      if (!isOpen(piece)) print(failed.get(piece) ?? `✓ ${title}: ${piece.of} seeds`);
    });
  }
  return [...failed.values()];
}
