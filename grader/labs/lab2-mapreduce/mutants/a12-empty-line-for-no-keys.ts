import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker ends every output file with a line break, even an empty file.',
  killers: ['2a-empty-files'],
  rule: 'same-as-sequential',
});

class Mutant extends Worker {
  protected override commit(partition: number, text: string): Promise<void> {
    return super.commit(partition, text || '\n');
  }
}

export const start = startWithWorker(Mutant);
