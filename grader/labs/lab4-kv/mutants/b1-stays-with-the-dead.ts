import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk retries the same server twenty times before it tries a different one.',
  killers: ['4b-finds-the-leader'],
  rule: 'calls-succeed',
});

class Mutant extends KvClerk {
  tries = 0;
  protected override advanceTarget(): void {
    if (++this.tries % 20 === 0) super.advanceTarget();
  }
}

export const start = startWithClerk(Mutant);
