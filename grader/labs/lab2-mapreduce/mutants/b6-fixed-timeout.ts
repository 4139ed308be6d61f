import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'The coordinator assigns a task to an extra worker every 25 seconds, even if none has failed.',
  killers: ['2b-long-task'],
  rule: 'few-reruns',
});

class Mutant extends Coordinator {
  protected override needsBackup({ attempts }: Task): boolean {
    return this.env.now() - Math.max(...attempts.values()) > 25_000;
  }
}

export const start = startWithCoordinator(Mutant);
