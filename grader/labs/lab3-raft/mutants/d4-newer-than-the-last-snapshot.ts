import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower installs a snapshot that is newer than its last one, but older than its state.',
  killers: ['3d-suffix-stays'],
  rule: 'restore-forward',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    const { commitIndex } = this;
    if (args.term >= this.currentTerm) this.commitIndex = this.log.lastIncludedIndex;
    const reply = super.onInstallSnapshot(args);
    if (this.lastApplied > this.commitIndex) this.commitIndex = commitIndex;
    return reply;
  }
}

export const start = startWithServer(Mutant);
