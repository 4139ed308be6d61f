import { defineMutant } from '#kit/mutant';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker reduces each pair separately, even if several pairs have the same key.',
  killers: ['2a-key-in-every-file'],
  rule: 'one-line-per-key',
});

class Mutant extends Worker {
  protected override async reduceAll(pairs: readonly Pair[]): Promise<string> {
    const lines: string[] = [];
    for (const pair of pairs) lines.push(await super.reduceAll([pair]));
    return lines.toSorted().join('');
  }
}

export const start = startWithWorker(Mutant);
