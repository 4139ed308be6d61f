/** Starting point for challenge E1: the solution with a 300 ms batch delay. */
import type { Millis } from '#harness';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

class Student extends GossipReplica {
  protected override readonly batchDelay: Millis = 300;
}

export const start = startWithReplica(Student);
