import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server stores `lastApplied` as the index of a snapshot instead of the given index.',
  killers: ['3d-late-hand-over'],
  rule: 'snapshot-content',
});

class Mutant extends RaftServer {
  override snapshot(_index: Index, data: Snapshot['data']): void {
    super.snapshot(this.lastApplied, data);
  }
}

export const start = startWithServer(Mutant);
