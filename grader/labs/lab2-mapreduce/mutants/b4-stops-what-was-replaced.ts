import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A worker abandons its reduce task on any request for a different one, even a stale request.',
  killers: ['2b-old-messages'],
  rule: 'finishes',
});

class Mutant extends Worker {
  #current = '';

  protected override report(
    ...request: Parameters<Worker['report']>
  ): ReturnType<Worker['report']> {
    [this.#current] = request;
    return super.report(...request);
  }

  protected override commit(partition: number, text: string): Promise<void> {
    const isCurrent = this.#current === `reduce ${partition}`;
    return isCurrent ? super.commit(partition, text) : new Promise(() => {});
  }
}

export const start = startWithWorker(Mutant);
