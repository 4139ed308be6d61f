import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { compact, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server stores `commitIndex` as the index of a snapshot instead of the given index.',
  killers: ['3d-trim'],
  rule: 'snapshot-applied',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    const { log, commitIndex } = this;
    if (index <= log.lastIncludedIndex) return;
    const lastIncludedTerm = termAt(log, commitIndex) ?? 0;
    this.log = compact(log, index);
    this.persist({ snapshot: { lastIncludedIndex: commitIndex, lastIncludedTerm, data } });
  }
}

export const start = startWithServer(Mutant);
