import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A leader commits a no-op before each session read, even if it isn't behind.",
  killers: ['4d-own-writes'],
  rule: 'reads-write-nothing',
});

class Mutant extends ReadIndexServer {
  protected override async readLocally(key: Key, seen: Index): Promise<ClientRequestReply> {
    await this.commitNoOp();
    return super.readLocally(key, seen);
  }
}

export const start = startWithReadIndexServer(Mutant);
