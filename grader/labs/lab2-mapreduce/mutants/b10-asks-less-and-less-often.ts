import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'The longer a task runs, the longer the coordinator waits before it asks about it again.',
  killers: ['2b-long-task'],
  rule: 'keeps-workers-busy',
});

class Mutant extends Coordinator {
  protected override prepareRequest(task: Task, worker: NodeId) {
    const ask = super.prepareRequest(task, worker);
    const began = this.env.now();
    return async () => {
      await this.env.sleep(Math.min((this.env.now() - began) / 4, 2000));
      return ask();
    };
  }
}

export const start = startWithCoordinator(Mutant);
