import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker keeps the pairs from a failed attempt, and adds them again when it retries.',
  killers: ['2c-lost-map-output'],
  rule: 'no-pair-twice',
});

class Mutant extends Worker {
  readonly #fetched = new Map<number, Pair[]>();

  protected override async runReduce(
    partition: number,
    sources: readonly NodeId[],
  ): Promise<Progress> {
    const pairs = this.#fetched.get(partition) ?? [];
    this.#fetched.set(partition, pairs);
    for (const [map, source] of sources.entries()) {
      const text = await this.fetch(map, partition, source);
      if (text === null) return { completed: false, missing: [{ map, source }] };
      pairs.push(...(JSON.parse(text) as Pair[]));
    }
    await this.commit(partition, await this.reduceAll(pairs));
    return { completed: true };
  }
}

export const start = startWithWorker(Mutant);
