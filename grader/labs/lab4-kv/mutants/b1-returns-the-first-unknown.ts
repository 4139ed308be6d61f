import { defineMutant } from '#kit/mutant';
import type { Millis } from '#harness';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk returns `unknown` as soon as one server replies `unknown`.',
  killers: ['4b-finds-the-leader'],
  rule: 'honest-outcome',
});

class Mutant extends KvClerk {
  protected override async retryUntil<Reply extends { status: string }>(
    deadline: Millis,
    ask: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    let isUnknown = false;
    const reply = await super.retryUntil(deadline, async () => {
      const one = await ask();
      isUnknown = one?.status === 'unknown';
      // `retryUntil` retries on `unknown`, so substitute a status that makes it stop.
      return isUnknown ? { ...(one as Reply), status: 'given-up' } : one;
    });
    return isUnknown ? undefined : reply;
  }
}

export const start = startWithClerk(Mutant);
