import { defineMutant } from '#kit/mutant';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A reduce task treats two pairs as equal if they give the same `key|value` string.',
  killers: ['2a-any-text'],
  rule: 'same-as-sequential',
});

class Mutant extends Worker {
  protected override reduceAll(pairs: readonly Pair[]): Promise<string> {
    const first = new Map(pairs.toReversed().map((pair) => [pair.join('|'), pair]));
    return super.reduceAll(pairs.map((pair) => first.get(pair.join('|')) ?? pair));
  }
}

export const start = startWithWorker(Mutant);
