/** Starting point for step D2: only map tasks get backups. */
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from '../mutants/shared/start-with.ts';

class FirstCoordinator extends Coordinator {
  protected override needsBackup(task: Task): boolean {
    return task.kind === 'map' && super.needsBackup(task);
  }
}

export const start = startWithCoordinator(FirstCoordinator);
