import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A read waits only 200 ms for its read index, and then uses the possibly stale local copy.',
  killers: ['4d-left-behind'],
  rule: 'fresh-answers',
});

class Mutant extends ReadIndexServer {
  protected override async read(key: Key): Promise<ClientRequestReply> {
    const index = await this.findReadIndex();
    if (index === undefined) return { status: 'unknown' };
    await Promise.race([this.replica.waitUntilApplied(index), this.env.sleep(200)]);
    return { status: 'ok', answer: this.peek(key) };
  }
}

export const start = startWithReadIndexServer(Mutant);
