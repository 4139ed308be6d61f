import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower resets its election timer only if it accepts the AppendEntries.',
  killers: ['3b-unheard-refusals'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const { electionDeadline, leadership } = this;
    const reply = super.onAppendEntries(args);
    if (!reply.success && !leadership) this.electionDeadline = electionDeadline;
    return reply;
  }
}

export const start = startWithServer(Mutant);
