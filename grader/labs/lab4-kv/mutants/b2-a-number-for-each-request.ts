import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk uses a new sequence number for each retry instead of each call.',
  killers: ['4b-lost-reply'],
  rule: 'one-number-per-call',
});

class Mutant extends KvClerk {
  protected override request(
    { operation, session }: ClientRequestArgs,
    deadline: number,
  ): Promise<ClientRequestReply | undefined> {
    const again = session && this.nextSession(session.clientId);
    return super.request({ operation, ...(again && { session: again }) }, deadline);
  }
}

export const start = startWithClerk(Mutant);
