import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { compact, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server that takes a snapshot drops all applied entries, even those after the snapshot.',
  killers: ['3d-late-hand-over'],
  rule: 'no-gap-on-disk',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    const lastIncludedTerm = termAt(this.log, index);
    if (index <= this.log.lastIncludedIndex || lastIncludedTerm === undefined) return;
    this.log = compact(this.log, this.lastApplied);
    this.persist({ snapshot: { lastIncludedIndex: index, lastIncludedTerm, data } });
  }
}

export const start = startWithServer(Mutant);
