import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator gives up on a worker after 20 unanswered requests.',
  killers: ['2c-long-silence'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  protected override prepareRequest(
    task: Task,
    worker: NodeId,
  ): () => Promise<Progress | undefined> {
    const ask = super.prepareRequest(task, worker);
    let misses = 0;
    return async () => {
      const progress = await (misses < 20 ? ask() : new Promise<undefined>(() => {}));
      misses = progress ? 0 : misses + 1;
      return progress;
    };
  }
}

export const start = startWithCoordinator(Mutant);
