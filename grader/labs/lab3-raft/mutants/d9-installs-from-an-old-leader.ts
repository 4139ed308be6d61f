import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower installs a snapshot from a deposed leader.',
  killers: ['3d-old-install'],
  rule: 'refuses-old-terms',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    return super.onInstallSnapshot({ ...args, term: Math.max(args.term, this.currentTerm) });
  }
}

export const start = startWithServer(Mutant);
