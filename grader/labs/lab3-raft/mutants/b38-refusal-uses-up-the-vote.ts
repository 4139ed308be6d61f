import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that has refused one candidate refuses all other candidates in that term.',
  killers: ['3b-shorter-history'],
  rule: 'grants-vote',
});

class Mutant extends RaftServer {
  #refusedTerm = 0;

  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    if (args.term === this.#refusedTerm && this.votedFor === null)
      return { term: this.currentTerm, voteGranted: false };
    const reply = super.onRequestVote(args);
    if (!reply.voteGranted) this.#refusedTerm = args.term;
    return reply;
  }
}

export const start = startWithServer(Mutant);
