import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower installs a snapshot without adopting the newer term of its leader.',
  killers: ['3d-install'],
  rule: 'adopts-newer-term',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    if (args.term <= this.currentTerm) return super.onInstallSnapshot(args);
    const { lastIncludedIndex, lastIncludedTerm, data } = args;
    if (this.decisions.isNewSnapshot(lastIncludedIndex, this.commitIndex))
      this.install({ lastIncludedIndex, lastIncludedTerm, data });
    return { term: this.currentTerm };
  }
}

export const start = startWithServer(Mutant);
