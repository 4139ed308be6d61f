import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that has voted refuses all other candidates, even in a newer term.',
  killers: ['3a-new-term'],
  rule: 'grants-vote',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.votedFor === null || this.votedFor === args.candidateId)
      return super.onRequestVote(args);
    return { term: this.currentTerm, voteGranted: false };
  }
}

export const start = startWithServer(Mutant);
