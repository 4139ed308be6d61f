import { defineMutant } from '#kit/mutant';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker sorts the formatted output lines instead of the keys.',
  killers: ['2a-any-text'],
  rule: 'sorted-by-key',
});

class Mutant extends Worker {
  protected override async reduceAll(pairs: readonly Pair[]): Promise<string> {
    const lines = await super.reduceAll(pairs);
    return lines
      .split(/(?<=\n)/)
      .toSorted()
      .join('');
  }
}

export const start = startWithWorker(Mutant);
