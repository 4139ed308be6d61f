import { defineMutant } from '#kit/mutant';
import type { Protocol } from '#harness';
import { Quorum } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer treats exactly half of the servers as a majority.',
  killers: ['7b-two-sides'],
  rule: 'agreement',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  override get majority(): number {
    return Math.ceil(this.servers.length / 2);
  }
}

export const start = startWithPaxos(undefined, Mutant);
