import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server does not reset its election timer when it grants a vote.',
  killers: ['3a-partitions'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    const { electionDeadline, leadership } = this;
    const reply = super.onRequestVote(args);
    if (!leadership) this.electionDeadline = electionDeadline;
    return reply;
  }
}

export const start = startWithServer(Mutant);
