import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator restarts each map task after one second, even if it has completed.',
  killers: ['2b-long-task'],
  rule: 'few-reruns',
});

class Mutant extends Coordinator {
  protected override completeTask(task: Task, worker: NodeId): void {
    super.completeTask(task, worker);
    if (task.kind === 'map')
      this.env.spawn('timer', async () => {
        await this.env.sleep(1000);
        task.completedBy = undefined;
      });
  }
}

export const start = startWithCoordinator(Mutant);
