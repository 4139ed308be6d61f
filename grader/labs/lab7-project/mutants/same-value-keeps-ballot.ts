import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "An acceptor doesn't update its accepted ballot when it accepts the same value again.",
  killers: ['7b-half-done'],
  rule: 'agreement',
});

class Mutant extends Paxos {
  protected override accept(key: Key, proposal: Proposal): true {
    const { accepted } = this.load(key);
    const kept = accepted?.value === proposal.value ? accepted : proposal;
    this.save(key, { promised: proposal.ballot, accepted: kept });
    return true;
  }
}

export const start = startWithPaxos(Mutant);
