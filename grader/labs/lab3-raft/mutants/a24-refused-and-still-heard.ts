import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter resets its election timer for every candidate, even if it refuses the vote.',
  killers: ['3b-stale-challenger'],
  rule: 'starts-election',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    this.resetElectionTimer();
    return super.onRequestVote(args);
  }
}

export const start = startWithServer(Mutant);
