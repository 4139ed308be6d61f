import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'An InstallSnapshot from an older term resets the election timer.',
  killers: ['3d-suffix-stays'],
  rule: 'starts-election',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    this.resetElectionTimer();
    return super.onInstallSnapshot(args);
  }
}

export const start = startWithServer(Mutant);
