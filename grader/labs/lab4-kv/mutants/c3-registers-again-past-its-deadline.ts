import { defineMutant } from '#kit/mutant';
import type { Millis } from '#harness';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After its session expires, a clerk registers again without regard to the deadline.',
  killers: ['4c-many-clerks'],
  rule: 'ends-by-deadline',
});

class Mutant extends KvClerk {
  protected override register(deadline: Millis): Promise<void> {
    return super.register(this.sequenceNum > 0 ? Infinity : deadline);
  }
}

export const start = startWithClerk(Mutant);
