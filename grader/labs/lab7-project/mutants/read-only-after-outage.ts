import { defineMutant } from '#kit/mutant';
import type { Key, Text } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server whose put has taken 30 s turns read-only, and never accepts a put again.',
  killers: ['7a-late-replies'],
  rule: 'majority-answers',
});

class Mutant extends QuorumRegister {
  #isReadOnly = false;

  override async put(key: Key, value: Text): Promise<void> {
    while (this.#isReadOnly) await this.env.sleep(500);
    const began = this.env.now();
    await super.put(key, value);
    this.#isReadOnly ||= this.env.now() - began > 30_000;
  }
}

export const start = startWithRegister(Mutant);
