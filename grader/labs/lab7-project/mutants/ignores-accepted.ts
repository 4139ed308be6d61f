import { defineMutant } from '#kit/mutant';
import type { Text } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer uses its own value even when a promise reports an accepted value.',
  killers: ['7b-half-done'],
  rule: 'agreement',
});

class Mutant extends Paxos {
  protected override chooseValue(_: readonly Proposal[], own: Text): Text {
    return own;
  }
}

export const start = startWithPaxos(Mutant);
