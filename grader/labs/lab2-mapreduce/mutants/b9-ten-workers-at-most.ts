import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator runs at most ten tasks at a time, however many workers there are.',
  killers: ['2b-parallel-maps'],
  rule: 'keeps-workers-busy',
});

class Mutant extends Coordinator {
  protected override chooseTask(worker: NodeId): Task | undefined {
    const running = [...this.maps, ...this.reduces].filter(({ attempts }) => attempts.size > 0);
    return running.length < 10 ? super.chooseTask(worker) : undefined;
  }
}

export const start = startWithCoordinator(Mutant);
