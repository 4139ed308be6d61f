import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After its session expires, a clerk waits for a new ID without ever asking for one.',
  killers: ['4c-forgotten', '4c-many-clerks'],
  rule: 'clerk-recovers',
});

class Mutant extends KvClerk {
  isRegistered = false;

  protected override async register(deadline: Millis): Promise<void> {
    if (this.isRegistered) return this.env.sleep(deadline - this.env.now());
    await super.register(deadline);
    this.isRegistered = this.clientId !== undefined;
  }
}

export const start = startWithClerk(Mutant);
