import { defineMutant } from '#kit/mutant';
import type { Text } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer treats an accepted empty string as no value.',
  killers: ['7b-half-done'],
  rule: 'agreement',
});

class Mutant extends Paxos {
  protected override chooseValue(accepted: readonly Proposal[], own: Text): Text {
    return super.chooseValue(accepted, own) || own;
  }
}

export const start = startWithPaxos(Mutant);
