import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower waits for its read index without a timeout.',
  killers: ['4d-index-outlives-leader'],
  rule: 'answers-requests',
});

class Mutant extends ReadIndexServer {
  protected override async read(key: Key): Promise<ClientRequestReply> {
    const index = await this.findReadIndex();
    if (index === undefined) return { status: 'unknown' };
    await this.replica.waitUntilApplied(index);
    return { status: 'ok', answer: this.peek(key) };
  }
}

export const start = startWithReadIndexServer(Mutant);
