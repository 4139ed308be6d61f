import { defineMutant } from '#kit/mutant';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { compact, entryAt, lastIndex, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that takes a snapshot drops its whole log, even entries after the snapshot.',
  killers: ['3d-trim'],
  rule: 'no-gap-on-disk',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Snapshot['data']): void {
    const { log } = this;
    const lastIncludedTerm = termAt(log, index) ?? 0;
    this.log = compact(log, lastIndex(log));
    this.persist({ snapshot: { lastIncludedIndex: index, lastIncludedTerm, data } });
  }

  protected override applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      const entry = entryAt(this.log, this.lastApplied + 1);
      if (!entry) return;
      this.lastApplied += 1;
      this.machine.apply(this.lastApplied, entry.command);
    }
  }
}

export const start = startWithServer(Mutant);
