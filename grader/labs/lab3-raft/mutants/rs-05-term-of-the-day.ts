import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server stores its current term in a snapshot instead of the term of the last entry.',
  killers: ['3d-edge', '3d-all-crash'],
  rule: 'snapshot-term',
});

class Mutant extends RaftServer {
  protected override snapshotMetadata(): Omit<Snapshot, 'data'> {
    return { ...super.snapshotMetadata(), lastIncludedTerm: this.currentTerm };
  }
}

export const start = startWithServer(Mutant);
