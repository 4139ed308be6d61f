import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type {
  InstallSnapshotArgs,
  InstallSnapshotReply,
} from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: "When deciding on a pre-vote, a server doesn't count an InstallSnapshot as a heartbeat.",
  killers: ['3e-only-a-question'],
  rule: 'refuses-while-led',
});

class Mutant extends ChallengeServer {
  protected override onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    const before = this.lastHeartbeatAt;
    const reply = super.onInstallSnapshot(args);
    this.lastHeartbeatAt = before;
    return reply;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
