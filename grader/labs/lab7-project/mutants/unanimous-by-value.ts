import { defineMutant } from '#kit/mutant';
import type { Key, Value } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A get skips the write-back if all replies have the same value, even with different tags.',
  killers: ['7a-half-done'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  override async get(key: Key): Promise<Value> {
    const copies = await this.query(key);
    const newest = copies.reduce((a, b) => (this.isNewer(b, a) ? b : a));
    if (copies.some(({ value }) => value !== newest.value)) await this.writeBack(key, newest);
    return newest.value;
  }
}

export const start = startWithRegister(Mutant);
