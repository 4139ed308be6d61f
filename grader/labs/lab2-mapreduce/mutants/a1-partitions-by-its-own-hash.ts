import { defineMutant } from '#kit/mutant';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { partitionPairs } from '../../../../solutions/lab2-mapreduce/tasks.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A worker partitions keys with its own hash function instead of `job.partition`.',
  killers: ['2a-first-job', '2a-sorted-output'],
  rule: 'key-in-its-partition',
});

class Mutant extends Worker {
  protected override async runMap(map: number): Promise<Progress> {
    const { inputs, reducers } = this.job;
    const input = inputs[map] ?? '';
    const pairs = await this.job.map(input, await this.files.read(input));
    const lists = partitionPairs(pairs, { reducers, partition: (key) => key.length % reducers });
    this.outputs.set(
      map,
      lists.map((list) => JSON.stringify(list)),
    );
    return { completed: true };
  }
}

export const start = startWithWorker(Mutant);
