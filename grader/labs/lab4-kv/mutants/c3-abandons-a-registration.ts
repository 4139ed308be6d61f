import { defineMutant } from '#kit/mutant';
import { deferred } from '#harness';
import type { RegisterClientReply } from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A deposed leader never replies to a pending registration.',
  killers: ['4c-one-name-each'],
  rule: 'answers-registrations',
});

class Mutant extends KvServer {
  protected override async onRegisterClient(): Promise<RegisterClientReply> {
    const reply = await super.onRegisterClient();
    return reply.status === 'unknown' ? deferred<never>().promise : reply;
  }
}

export const start = startWithServer(Mutant);
