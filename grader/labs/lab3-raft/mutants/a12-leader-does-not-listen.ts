import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader refuses every candidate, even one from a newer term.',
  killers: ['3a-newer-term'],
  rule: 'adopts-newer-term',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    if (!this.leadership) return super.onRequestVote(args);
    return { term: this.currentTerm, voteGranted: false };
  }
}

export const start = startWithServer(Mutant);
