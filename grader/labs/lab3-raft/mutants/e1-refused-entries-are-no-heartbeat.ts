import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake:
    "When deciding on a pre-vote, a server doesn't count a rejected AppendEntries as a " +
    'heartbeat.',
  killers: ['3e-only-a-question'],
  rule: 'refuses-while-led',
});

class Mutant extends ChallengeServer {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const before = this.lastHeartbeatAt;
    const reply = super.onAppendEntries(args);
    if (!reply.success) this.lastHeartbeatAt = before;
    return reply;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
