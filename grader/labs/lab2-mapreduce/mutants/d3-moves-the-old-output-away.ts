import { defineMutant } from '#kit/mutant';
import { outputName } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker moves an existing output file away before it writes its own.',
  killers: ['2d-slow-reduce'],
  rule: 'keeps-output',
});

class Mutant extends Worker {
  protected override async commit(partition: number, text: string): Promise<void> {
    await this.files.rename(outputName(partition), `old-${partition}`);
    await super.commit(partition, text);
  }
}

export const start = startWithWorker(Mutant);
