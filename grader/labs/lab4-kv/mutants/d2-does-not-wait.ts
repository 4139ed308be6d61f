import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server answers a read as soon as it has a read index, before applying up to that index.',
  killers: ['4d-any-server'],
  rule: 'fresh-answers',
});

class Mutant extends ReadIndexServer {
  protected override async read(key: Key): Promise<ClientRequestReply> {
    const index = await this.findReadIndex();
    return index === undefined ? { status: 'unknown' } : { status: 'ok', answer: this.peek(key) };
  }
}

export const start = startWithReadIndexServer(Mutant);
