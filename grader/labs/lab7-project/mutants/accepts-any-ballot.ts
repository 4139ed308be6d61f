import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'An acceptor accepts a ballot lower than the one it has promised.',
  killers: ['7b-rivals'],
  rule: 'agreement',
});

class Mutant extends Paxos {
  protected override onAccept(key: Key, proposal: Proposal): true {
    return this.accept(key, proposal);
  }
}

export const start = startWithPaxos(Mutant);
