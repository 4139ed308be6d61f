import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import type { RequestVoteArgs } from '../../../../labs/lab3-raft/types.ts';
import { FourDesignsServer } from './shared/four-designs-server.ts';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A candidate with pre-vote asks each voter twice, and counts both replies.',
  killers: ['3a-minority'],
  rule: 'leader-votes',
});

class Mutant extends FourDesignsServer {
  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    for (const attempt of [1, 2]) {
      const reply = await this.env.rpc.call(peer, 'RequestVote', args);
      if (reply) this.observeReplyTerm(reply.term);
      if (!this.votes || this.currentTerm !== args.term) return;
      if (reply?.voteGranted) this.votes.add(`${peer}, reply ${attempt}`);
      this.countVotes();
    }
  }

  override hasMajority(of: ReadonlySet<NodeId>): boolean {
    return of.size > this.servers.length / 2;
  }
}

export const start = startWithDesigns({}, Mutant);
