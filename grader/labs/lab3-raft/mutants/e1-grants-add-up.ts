import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { NodeId } from '#harness';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps its pre-votes for a term, even after it has heard from a leader.',
  killers: ['3e-late-yes'],
  rule: 'pre-vote-first',
});

class Mutant extends ChallengeServer {
  readonly #grants = new Map<Term, Set<NodeId>>();

  override hasMajority(of: ReadonlySet<NodeId>): boolean {
    if (this.role !== 'follower') return super.hasMajority(of);
    const grants = new Set([...(this.#grants.get(this.currentTerm) ?? []), ...of]);
    this.#grants.set(this.currentTerm, grants);
    return super.hasMajority(grants);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
