/** Starting point for step D1: a replica sends its whole log, in one datagram. */
import type { NodeId } from '#harness';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { DirectReplica } from '../mutants/shared/direct-replica.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

class Student extends DirectReplica {
  protected override findMissing(): readonly Write[] {
    return this.log;
  }

  protected override sendWrites(to: NodeId, writes: readonly Write[]): void {
    if (writes.length > 0) this.send(to, { kind: 'writes', writes });
  }
}

export const start = startWithReplica(Student);
