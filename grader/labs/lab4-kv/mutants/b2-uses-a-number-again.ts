import { defineMutant } from '#kit/mutant';
import type { CallOptions, Operation, Outcome } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk reuses a sequence number after a call ends with `unknown`.',
  killers: ['4b-clerks-of-one-node'],
  rule: 'one-number-per-call',
});

class Mutant extends KvClerk {
  override async call(operation: Operation, options?: CallOptions): Promise<Outcome> {
    const outcome = await super.call(operation, options);
    if (outcome.status === 'unknown') this.sequenceNum--;
    return outcome;
  }
}

export const start = startWithClerk(Mutant);
