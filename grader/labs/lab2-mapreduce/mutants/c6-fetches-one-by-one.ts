import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker fetches map outputs sequentially, so the timeouts for a dead worker add up.',
  killers: ['2c-many-lost-outputs'],
  rule: 'finishes',
});

class Mutant extends Worker {
  #last: Promise<unknown> = Promise.resolve();

  protected override fetch(...what: Parameters<Worker['fetch']>): ReturnType<Worker['fetch']> {
    const text = this.#last.then(() => super.fetch(...what));
    this.#last = text;
    return text;
  }
}

export const start = startWithWorker(Mutant);
