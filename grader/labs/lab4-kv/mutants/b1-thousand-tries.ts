import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk returns `unknown` after 1,000 requests, even before its deadline.',
  killers: ['4b-nobody-there'],
  rule: 'honest-outcome',
});

class Mutant extends KvClerk {
  protected override async retryUntil<Reply extends { status: string }>(
    deadline: Millis,
    ask: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    let tries = 0;
    const givenUp = { status: 'given-up' } as Reply;
    return super.retryUntil(deadline, async () => (++tries > 1000 ? givenUp : ask()));
  }
}

export const start = startWithClerk(Mutant);
