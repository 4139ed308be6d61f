import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate counts a vote even if it comes from an earlier election.',
  killers: ['3a-late-votes'],
  rule: 'leader-votes',
});

class Mutant extends RaftServer {
  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args);
    if (!reply) return;
    this.observeReplyTerm(reply.term);
    if (!this.votes || !reply.voteGranted) return;
    this.votes.add(peer);
    this.countVotes();
  }
}

export const start = startWithServer(Mutant);
