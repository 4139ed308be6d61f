import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import type { RequestVoteReply } from '../../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../../solutions/lab3-raft/challenges.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';

/**
 * A granted pre-vote carries the requested term. A server retries unanswered pre-votes, delays its
 * replies, and doesn't immediately save a term that it learns from a rejection.
 */
class Variant extends ChallengeServer {
  override start(): this {
    const { rpc } = this.env;
    rpc.handle('PreVote', async (args) => {
      const { term, voteGranted } = this.onPreVote(args);
      await this.env.sleep(this.env.random() * 8);
      return { term: voteGranted ? args.term : term, voteGranted };
    });
    rpc.handle('TimeoutNow', (args) => this.onTimeoutNow(args));
    RaftServer.prototype.start.call(this);
    return this;
  }

  protected override startElection(): void {
    if (!this.options.preVote) return super.startElection();
    this.resetElectionTimer();
    this.votes = undefined;
    const [asked, deadline] = [this.currentTerm, this.electionDeadline];
    const args = { term: asked + 1, candidateId: this.env.id, ...this.logEnd };
    const wouldVote = new Set([this.env.id]);
    const isOpen = (): boolean => this.isPreVoteCurrent(asked, deadline);
    const ask = async (peer: NodeId): Promise<void> => {
      let reply: RequestVoteReply | undefined;
      while (!reply && isOpen())
        reply = await this.env.rpc.call(peer, 'PreVote', args, { timeout: 200 });
      if (!reply) return;
      if (!reply.voteGranted) return this.observeTerm(reply.term);
      if (isOpen() && this.hasMajority(wouldVote.add(peer))) this.becomeCandidate();
    };
    for (const peer of this.peers) this.env.spawn('PreVote', () => ask(peer));
  }
}

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
