import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A leader starts a new election when a late reply to its pre-vote arrives.',
  killers: ['3e-late-yes'],
  rule: 'pre-vote-first',
});

class Mutant extends ChallengeServer {
  protected override isPreVoteCurrent(term: Term, deadline: Millis): boolean {
    return this.currentTerm === term && this.electionDeadline === deadline;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
