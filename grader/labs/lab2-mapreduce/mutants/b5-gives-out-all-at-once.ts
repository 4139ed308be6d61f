import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, isCompleted } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator divides up the map tasks in advance and assigns them all at once.',
  killers: ['2b-parallel-maps'],
  rule: 'parallel-speed',
});

class Mutant extends Coordinator {
  protected override needsBackup(): boolean {
    return false;
  }

  protected override async keepBusy(worker: NodeId): Promise<void> {
    const place = this.workers.indexOf(worker);
    const own = this.maps.filter(({ index }) => index % this.workers.length === place);
    await Promise.all(
      own.filter((task) => !isCompleted(task)).map((task) => this.assign(task, worker)),
    );
    await super.keepBusy(worker);
  }
}

export const start = startWithCoordinator(Mutant);
