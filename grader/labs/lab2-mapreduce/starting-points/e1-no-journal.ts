/** Starting point for step E1: a restarted coordinator starts the job from scratch. */
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from '../mutants/shared/start-with.ts';

class FirstCoordinator extends Coordinator {
  protected override saveJournal(): void {}
}

export const start = startWithCoordinator(FirstCoordinator);
