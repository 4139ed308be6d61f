import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk waits for the reply to its last request even after the deadline.',
  killers: ['4b-nobody-there'],
  rule: 'ends-by-deadline',
});

class Mutant extends KvClerk {
  protected override attemptOptions(): { timeout: number } {
    return { timeout: 700 };
  }
}

export const start = startWithClerk(Mutant);
