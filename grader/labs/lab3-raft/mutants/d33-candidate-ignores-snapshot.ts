import { defineMutant } from '#kit/mutant';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate acknowledges a snapshot from the leader of its term without installing it.',
  killers: ['3d-suffix-stays'],
  rule: 'install-durable',
});

class Mutant extends RaftServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    this.observeTerm(args.term);
    return this.role === 'candidate' ? { term: this.term } : super.onInstallSnapshot(args);
  }
}

export const start = startWithServer(Mutant);
