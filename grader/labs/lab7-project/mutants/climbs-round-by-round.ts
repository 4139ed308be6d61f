import { defineMutant } from '#kit/mutant';
import type { Key, Text } from '../../../../labs/lab7-project/types.ts';
import type { Ballot } from '../../../../solutions/lab7-project/ballots.ts';
import { Paxos } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer ignores the ballot in a rejection, and advances only one round per attempt.',
  killers: ['7b-two-sides'],
  rule: 'majority-answers',
});

class Mutant extends Paxos {
  /** Like many programs, it doesn't cache decisions, so each call raises the ballot. */
  override propose(key: Key, own: Text): Promise<Text> {
    if (this.decided.delete(key)) this.proposers.delete(key);
    return super.propose(key, own);
  }

  protected override chooseBallot(key: Key): Ballot {
    return super.chooseBallot(key, 0);
  }
}

export const start = startWithPaxos(Mutant);
