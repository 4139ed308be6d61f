import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A snapshot that arrives late from the service replaces a newer one.',
  killers: ['3d-late-hand-over'],
  rule: 'snapshot-forward',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    const { lastIncludedIndex, lastIncludedTerm, entries } = this.log;
    if (index >= lastIncludedIndex) return super.snapshot(index, data);
    const edge = { lastIncludedIndex: index, lastIncludedTerm };
    this.log = { ...edge, entries };
    this.persist({ snapshot: { ...edge, data } });
  }
}

export const start = startWithServer(Mutant);
