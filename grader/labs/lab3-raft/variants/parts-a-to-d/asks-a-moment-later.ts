import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/**
 * A candidate votes for itself in memory. It saves that, and asks for votes, 2 ms later; until then
 * it refuses other candidates of its term, and nobody can know why.
 */
class Variant extends RaftServer {
  #undecided = 0;

  protected override persist(...more: Parameters<RaftServer['persist']>): void {
    // A snapshot cannot wait: the next save has the trimmed log, but not the snapshot.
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

  /** A leader of this very term: from here on everything is saved as it should be. */
  protected override acceptsLeader(term: number): boolean {
    if (term === this.#undecided) this.#undecided = 0;
    return super.acceptsLeader(term);
  }
}

export const start = startWithServer(Variant);
