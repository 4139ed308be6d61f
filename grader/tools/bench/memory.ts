import { createSeed } from '../../engine/protocol/seeds.ts';
import { openLabPool, solutionEntry } from '../../engine/parent/grade.ts';
import { openSubmission } from '../../engine/parent/submission/submission.ts';
import type { Lab } from '../../labs/index.ts';

/** A host's memory usage in bytes after every 1,000 seeds of scenario `id`. */
export type MemoryBench = { readonly id: string; readonly memory: readonly number[] };

/** Tracks one host's memory over many seeds of the swarm that generates the most events. */
export async function benchMemory(lab: Lab, seeds: number): Promise<MemoryBench> {
  const { workers, suite } = await openLabPool(lab, 1);
  try {
    const { program } = await openSubmission(lab, solutionEntry(lab));
    const run = async (id: string, from: number, count: number) => {
      const numbers = Array.from({ length: count }, (_, i) => from + i);
      const settled = await workers.run(program, {
        type: 'run',
        scenario: id,
        seeds: numbers.map((n) => ({ number: n, seed: createSeed(id, n) })),
        keepGoing: true,
        rerunRate: 0,
        tailSize: 1,
      });
      if (settled.kind !== 'result') throw new Error(`${id}: ${JSON.stringify(settled)}`);
      return settled.result;
    };
    const swarms = suite.filter(({ scenario }) => scenario.shape === 'swarm');
    const lengths = await Promise.all(
      swarms.map(async ({ id }) => ({ id, events: (await run(id, 1, 10)).events })),
    );
    const { id } = lengths.toSorted((a, b) => b.events - a.events)[0] as { id: string };
    const memory: number[] = [];
    for (let from = 1; from <= seeds; from += 1000)
      memory.push((await run(id, from, Math.min(1000, seeds - from + 1))).memory);
    return { id, memory };
  } finally {
    workers.end();
  }
}
