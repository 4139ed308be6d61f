import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that has restarted from a snapshot never takes another one.',
  killers: ['4c-short-log'],
  rule: 'log-stays-short',
});

class Mutant extends LogReplica {
  readonly hasStartedFromSnapshot = this.lastSnapshot > 0;

  protected override isSnapshotDue(index: Index): boolean {
    return !this.hasStartedFromSnapshot && super.isSnapshotDue(index);
  }
}

export const start = startWithReplica(Mutant);
