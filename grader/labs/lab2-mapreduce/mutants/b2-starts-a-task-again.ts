import { defineMutant } from '#kit/mutant';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker restarts its task whenever it receives a duplicate request.',
  killers: ['2b-long-task'],
  rule: 'few-reruns',
});

class Mutant extends Worker {
  protected override startOnce(name: string, run: () => Promise<Progress>): Promise<Progress> {
    return this.runAttempt(name, run);
  }
}

export const start = startWithWorker(Mutant);
