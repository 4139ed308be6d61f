import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import {
  MembershipServer,
  type IndexedConfiguration,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'After a snapshot, a server reverts to the initial configuration.',
  killers: ['3e-remembers'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  protected override snapshotConfiguration(snapshot: Snapshot | undefined): IndexedConfiguration {
    return { ...super.snapshotConfiguration(snapshot), servers: this.servers };
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
