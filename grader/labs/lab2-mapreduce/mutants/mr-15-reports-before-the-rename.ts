import { defineMutant } from '#kit/mutant';
import { outputName } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker reports a reduce task as completed before the rename has finished.',
  killers: ['2a-atomic-output'],
  rule: 'done-means-done',
});

class Mutant extends Worker {
  protected override async commit(partition: number, text: string): Promise<void> {
    const temporary = this.temporaryName(partition);
    await this.files.write(temporary, text);
    void this.files.rename(temporary, outputName(partition));
  }
}

export const start = startWithWorker(Mutant);
