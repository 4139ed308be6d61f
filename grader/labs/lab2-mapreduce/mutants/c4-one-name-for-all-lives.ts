import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A worker reuses a task's temporary file name after a restart.",
  killers: ['2c-former-life'],
  rule: 'output-is-whole',
});

class Mutant extends Worker {
  protected override temporaryName(partition: number): string {
    return `tmp-${partition}-${this.env.id}`;
  }
}

export const start = startWithWorker(Mutant);
