import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server reads its local copy before it requests the read index.',
  killers: ['4d-any-server'],
  rule: 'fresh-answers',
});

class Mutant extends ReadIndexServer {
  protected override async read(key: Key): Promise<ClientRequestReply> {
    const answer = this.peek(key);
    const reply = await super.read(key);
    return reply.status === 'ok' ? { status: 'ok', answer } : reply;
  }
}

export const start = startWithReadIndexServer(Mutant);
