import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker writes no output file for a reduce task that has no pairs.',
  killers: ['2a-empty-files'],
  rule: 'done-means-done',
});

class Mutant extends Worker {
  protected override async commit(partition: number, text: string): Promise<void> {
    if (text !== '') await super.commit(partition, text);
  }
}

export const start = startWithWorker(Mutant);
