import { defineMutant } from '#kit/mutant';
import {
  DEADLINE,
  type CallOptions,
  type Operation,
  type Outcome,
} from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After five seconds without a reply, a clerk repeats its call in a new session.',
  killers: ['4c-forgotten'],
  rule: 'one-number-per-call',
});

const SESSION_TIMEOUT = 5000;

class Mutant extends KvClerk {
  override async call(
    operation: Operation,
    { within = DEADLINE }: CallOptions = {},
  ): Promise<Outcome> {
    const outcome = await super.call(operation, { within: Math.min(within, SESSION_TIMEOUT) });
    const isSilent = outcome.status === 'unknown' && this.clientId !== undefined;
    if (!isSilent || within <= SESSION_TIMEOUT) return outcome;
    this.clientId = undefined;
    return this.call(operation, { within: within - SESSION_TIMEOUT });
  }
}

export const start = startWithClerk(Mutant);
