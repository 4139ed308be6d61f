import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate assumes that every RequestVote gets a reply.',
  killers: ['3a-long-outage'],
  rule: 'no-throw',
});

class Mutant extends RaftServer {
  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args);
    const { term, voteGranted } = reply as RequestVoteReply;
    this.observeReplyTerm(term);
    if (!this.votes || this.currentTerm !== args.term || !voteGranted) return;
    this.votes.add(peer);
    this.countVotes();
  }
}

export const start = startWithServer(Mutant);
