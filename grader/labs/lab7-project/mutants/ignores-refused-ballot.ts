import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import type { Ballot } from '../../../../solutions/lab7-project/ballots.ts';
import { Paxos } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A proposer that missed many ballots tries each round in turn instead of skipping ahead.',
  killers: ['7b-short-lives'],
  rule: 'majority-answers',
});

/** Unlike `climbs-round-by-round`, it caches decisions, so only failed attempts raise ballots. */
class Mutant extends Paxos {
  protected override chooseBallot(key: Key): Ballot {
    return super.chooseBallot(key, 0);
  }
}

export const start = startWithPaxos(Mutant);
