import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower applies its own entries instead of a snapshot, even if they conflict with it.',
  killers: ['3d-install'],
  rule: 'apply-committed',
});

class Mutant extends RaftServer {
  protected override install(snapshot: Snapshot): void {
    if (lastIndex(this.log) < snapshot.lastIncludedIndex) super.install(snapshot);
    else this.commitTo(snapshot.lastIncludedIndex);
  }
}

export const start = startWithServer(Mutant);
