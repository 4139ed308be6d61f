/** Starting point for step B2: all workers map, and one reduces. */
import type { NodeId } from '#harness';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import type { Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { AskingOnceCoordinator, createWorker } from './b3-asks-once.ts';

class FirstCoordinator extends AskingOnceCoordinator {
  protected override chooseTask(worker: NodeId): Task | undefined {
    const isIdle = this.mayReduce() && worker !== this.workers[0];
    return isIdle ? undefined : super.chooseTask(worker);
  }
}

export const start = startWith({
  createWorker,
  runJob: (env, plan, workers) => new FirstCoordinator(env, plan, workers).run(),
});
