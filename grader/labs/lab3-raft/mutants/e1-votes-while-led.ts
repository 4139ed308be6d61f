import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A server grants a pre-vote even though it has just heard from its leader.',
  killers: ['3e-half-deaf'],
  rule: 'refuses-while-led',
});

class Mutant extends ChallengeServer {
  protected override hasRecentLeader(): boolean {
    return false;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
