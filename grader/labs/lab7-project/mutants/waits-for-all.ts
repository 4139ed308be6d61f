import { defineMutant } from '#kit/mutant';
import type { Protocol } from '#harness';
import { Quorum } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A request waits for replies from all servers.',
  killers: ['7a-failover'],
  rule: 'majority-answers',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  override get majority(): number {
    return this.servers.length;
  }
}

export const start = startWithRegister(undefined, Mutant);
