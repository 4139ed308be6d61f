import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower saves every snapshot that it receives, even an older one.',
  killers: ['3d-old-install'],
  rule: 'snapshot-forward',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    const { lastIncludedIndex, lastIncludedTerm, data } = args;
    const reply = super.onInstallSnapshot(args);
    if (args.term === this.currentTerm)
      this.persist({ snapshot: { lastIncludedIndex, lastIncludedTerm, data } });
    return reply;
  }
}

export const start = startWithServer(Mutant);
