import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server replies `unknown` to new reads while 128 others are waiting for a read index.',
  killers: ['4d-any-server'],
  rule: 'every-server-reads',
});

class Mutant extends ReadIndexServer {
  #open = 0;

  protected override async read(key: Key): Promise<ClientRequestReply> {
    if (this.#open >= 128) return { status: 'unknown' };
    this.#open++;
    return super.read(key).finally(() => this.#open--);
  }
}

export const start = startWithReadIndexServer(Mutant);
