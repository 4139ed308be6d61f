import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate counts replies instead of voters, so one voter can count twice.',
  killers: ['3a-minority'],
  rule: 'leader-votes',
});

class Mutant extends RaftServer {
  #granted = 0;

  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    for (let i = 0; i < 5 && this.votes && this.currentTerm === args.term; i++) {
      const reply = await this.env.rpc.call(peer, 'RequestVote', args, { timeout: 50 });
      if (reply) this.observeReplyTerm(reply.term);
      if (this.votes && this.currentTerm === args.term && reply?.voteGranted)
        this.votes.add(`${peer}, reply ${++this.#granted}`);
      this.countVotes();
      await this.env.sleep(20);
    }
  }
}

export const start = startWithServer(Mutant);
