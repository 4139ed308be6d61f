import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves snapshots, but never drops entries from its log.',
  killers: ['3d-trim'],
  rule: 'log-is-trimmed',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    const lastIncludedTerm = termAt(this.log, index) ?? 0;
    this.persist({ snapshot: { lastIncludedIndex: index, lastIncludedTerm, data } });
  }
}

export const start = startWithServer(Mutant);
