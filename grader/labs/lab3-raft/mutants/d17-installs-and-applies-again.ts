import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'After installing a snapshot, a follower keeps applying entries from its old `lastApplied`.',
  killers: ['3d-install'],
  rule: 'no-throw',
});

class Mutant extends RaftServer {
  protected override install(snapshot: Snapshot): void {
    const { lastApplied } = this;
    super.install(snapshot);
    this.lastApplied = lastApplied;
  }
}

export const start = startWithServer(Mutant);
