import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk's sequence numbers wrap around to 1 after call 256.",
  killers: ['4b-ghost'],
  rule: 'one-number-per-call',
});

class Mutant extends KvClerk {
  protected override nextSession(clientId: string): { clientId: string; sequenceNum: number } {
    this.sequenceNum %= 256;
    return super.nextSession(clientId);
  }
}

export const start = startWithClerk(Mutant);
