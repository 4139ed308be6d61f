import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server requests a read index before it answers a session read.',
  killers: ['4d-own-writes'],
  rule: 'answers-session-reads',
});

class Mutant extends ReadIndexServer {
  // Calling `super` keeps this mutant out of `npm run fix`, where clerks don't use sessions.
  protected override async readLocally(key: Key): Promise<ClientRequestReply> {
    return super.read(key);
  }
}

export const start = startWithReadIndexServer(Mutant);
