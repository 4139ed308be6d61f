import { defineMutant } from '#kit/mutant';
import type { Key, Text } from '../../../../labs/lab7-project/types.ts';
import { Paxos } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Each call runs its own proposer, so the calls on one server duel with each other.',
  killers: ['7b-crowds'],
  rule: 'majority-answers',
});

class Mutant extends Paxos {
  override propose(key: Key, own: Text): Promise<Text> {
    return this.runProposer(key, own);
  }
}

export const start = startWithPaxos(Mutant);
