import { defineMutant } from '#kit/mutant';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A worker doesn't reply until its task ends, so a long task makes it look dead.",
  killers: ['2c-crash-during-map'],
  rule: 'few-reruns',
});

class Mutant extends Worker {
  protected override report(name: string, run: () => Promise<Progress>): Promise<Progress> {
    return this.startOnce(name, run);
  }
}

export const start = startWithWorker(Mutant);
