/**
 * Before step A3: a server adopts newer terms from requests, but ignores the terms in replies and
 * accepts leaders from older terms.
 */
import type { NodeId } from '#harness';
import type { RequestVoteArgs, Term } from '../../../../labs/lab3-raft/types.ts';
import { VotesInMemory } from './a4-votes-in-memory.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class TermsOfRequestsAlone extends VotesInMemory {
  override observeReplyTerm(): void {
    // Implemented in step A3.
  }

  protected override async requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args);
    if (!this.votes || !reply?.voteGranted) return;
    this.votes.add(peer);
    this.countVotes();
  }

  protected override recognizeLeader(term: Term): boolean {
    return super.recognizeLeader(Math.max(term, this.currentTerm));
  }
}

export const start = startWithServer(TermsOfRequestsAlone);
