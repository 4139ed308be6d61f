import { defineMutant } from '#kit/mutant';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { groupByKey } from '../../../../solutions/lab2-mapreduce/tasks.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker stores the sorted keys in a plain object, which lists integer keys first.',
  killers: ['2a-any-text'],
  rule: 'sorted-by-key',
});

class Mutant extends Worker {
  protected override async reduceAll(pairs: readonly Pair[]): Promise<string> {
    let text = '';
    for (const [key, values] of Object.entries(Object.fromEntries(groupByKey(pairs))))
      text += `${key} ${await this.job.reduce(key, values)}\n`;
    return text;
  }
}

export const start = startWithWorker(Mutant);
