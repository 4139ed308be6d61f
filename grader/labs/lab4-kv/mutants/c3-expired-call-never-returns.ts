import { defineMutant } from '#kit/mutant';
import { deferred, type Millis } from '#harness';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A call that receives `session-expired` never returns.',
  killers: ['4c-many-clerks'],
  rule: 'ends-by-deadline',
});

class Mutant extends KvClerk {
  protected override async request(
    args: ClientRequestArgs,
    deadline: Millis,
  ): Promise<ClientRequestReply | undefined> {
    const reply = await super.request(args, deadline);
    return reply?.status === 'session-expired' ? deferred<undefined>().promise : reply;
  }
}

export const start = startWithClerk(Mutant);
