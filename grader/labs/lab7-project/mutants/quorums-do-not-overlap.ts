import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A query waits for too few servers, so R + W equals N instead of exceeding it.',
  killers: ['7a-two-sides'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override query(key: Key): Promise<readonly Copy[]> {
    return this.quorum.ask('Query', { key }, this.quorum.majority - 1);
  }
}

export const start = startWithRegister(Mutant);
