import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { MissingOutput } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator reruns all map tasks when a single map output is lost.',
  killers: ['2e-storm'],
  rule: 'keeps-completed-work',
});

class Mutant extends Coordinator {
  protected override markOutputLost({ map, source }: MissingOutput): void {
    if (this.maps[map]?.completedBy !== source) return;
    for (const task of this.maps) task.completedBy = undefined;
  }
}

export const start = startWithCoordinator(Mutant);
