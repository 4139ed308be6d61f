import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A RequestVote from an older term resets the election timer.',
  killers: ['3a-deaf-leader'],
  rule: 'starts-election',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    if (args.term < this.currentTerm) this.resetElectionTimer();
    return super.onRequestVote(args);
  }
}

export const start = startWithServer(Mutant);
