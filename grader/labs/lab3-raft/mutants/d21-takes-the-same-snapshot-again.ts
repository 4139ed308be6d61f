import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves a snapshot even if it already has one for the same index.',
  killers: ['3d-late-hand-over'],
  rule: 'thrifty-saves',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    super.snapshot(index, data);
    if (index > 0 && index === this.log.lastIncludedIndex)
      this.persist({ snapshot: { ...this.snapshotMetadata(), data } });
  }
}

export const start = startWithServer(Mutant);
