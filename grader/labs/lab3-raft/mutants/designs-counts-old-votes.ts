import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import type { RequestVoteArgs } from '../../../../labs/lab3-raft/types.ts';
import { FourDesignsServer } from './shared/four-designs-server.ts';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A candidate with pre-vote counts a vote from an earlier election.',
  killers: ['3a-late-votes'],
  rule: 'leader-votes',
});

class Mutant extends FourDesignsServer {
  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args);
    if (reply) this.observeReplyTerm(reply.term);
    if (reply?.voteGranted) this.votes?.add(peer);
    this.countVotes();
  }
}

export const start = startWithDesigns({}, Mutant);
