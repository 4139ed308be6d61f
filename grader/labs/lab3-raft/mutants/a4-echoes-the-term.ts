import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter replies with the term of the request instead of its own.',
  killers: ['3a-new-term'],
  rule: 'reply-term',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    return { ...super.onRequestVote(args), term: args.term };
  }
}

export const start = startWithServer(Mutant);
