import type { NodeId } from '#harness';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import type { Puppet } from './puppet.ts';

/** A puppet with an empty log that follows Figure 2's rules for terms and votes. */
export class PuppetVoter {
  readonly puppet: Puppet;
  term: Term = 0;
  #votedFor: NodeId | null = null;

  constructor(puppet: Puppet) {
    this.puppet = puppet;
    puppet.answerWith('RequestVote', ({ term, candidateId }) => {
      this.observeTerm(term);
      const voteGranted = term === this.term && (this.#votedFor ?? candidateId) === candidateId;
      if (voteGranted) this.#votedFor = candidateId;
      return { term: this.term, voteGranted };
    });
    puppet.answerWith('AppendEntries', ({ term }) => {
      this.observeTerm(term);
      return { term: this.term, success: term === this.term };
    });
  }

  observeTerm(term: Term): void {
    if (term <= this.term) return;
    this.term = term;
    this.#votedFor = null;
  }

  /** Advances the term as if the puppet had started `times` elections that nobody noticed. */
  skipTerms(times: number): void {
    this.term += times;
    this.#votedFor = this.puppet.id;
  }
}
