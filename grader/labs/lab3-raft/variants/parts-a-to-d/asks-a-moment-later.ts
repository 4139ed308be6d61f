import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/**
 * A candidate votes for itself in memory, then waits 2 ms before it saves the vote and campaigns.
 * During the wait, it rejects rival candidates because of a vote that the grader can't see yet.
 */
class Variant extends RaftServer {
  #undecided = 0;

  protected override persist(...more: Parameters<RaftServer['persist']>): void {
    // Don't defer a snapshot: the next save would include the trimmed log but not the snapshot.
    if (this.currentTerm !== this.#undecided || more[0] !== undefined) super.persist(...more);
  }

  protected override becomeCandidate(): void {
    const term = this.currentTerm + 1;
    this.#undecided = term;
    this.currentTerm = term;
    this.votedFor = this.env.id;
    this.resetElectionTimer();
    this.env.spawn('asks', async () => {
      await this.env.sleep(2);
      if (this.#undecided !== term) return;
      this.#undecided = 0;
      if (this.currentTerm !== term) return;
      this.persist();
      this.votes = new Set([this.env.id]);
      const args = { term, candidateId: this.env.id, ...this.logEnd };
      for (const peer of this.peers)
        this.env.spawn('RequestVote', () => this.requestVote(peer, args));
    });
  }

  /** Stops deferring saves if another server wins this term during the wait. */
  protected override recognizeLeader(term: number): boolean {
    if (term === this.#undecided) this.#undecided = 0;
    return super.recognizeLeader(term);
  }
}

export const start = startWithServer(Variant);
