import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { startWithWorker } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A worker truncates the reduce task's index to one byte when it fetches map output.",
  killers: ['2a-empty-files'],
  rule: 'key-in-its-partition',
});

class Mutant extends Worker {
  protected override fetch(map: number, partition: number, source: NodeId): Promise<string | null> {
    return super.fetch(map, partition % 256, source);
  }
}

export const start = startWithWorker(Mutant);
