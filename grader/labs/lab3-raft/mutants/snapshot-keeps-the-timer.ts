import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A follower doesn't reset its election timer for a snapshot that it doesn't need.",
  killers: ['3d-suffix-stays'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    const { electionDeadline, commitIndex } = this;
    const reply = super.onInstallSnapshot(args);
    if (args.lastIncludedIndex <= commitIndex) this.electionDeadline = electionDeadline;
    return reply;
  }
}

export const start = startWithServer(Mutant);
