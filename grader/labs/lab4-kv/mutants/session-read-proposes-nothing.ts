import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader that is behind a session read rejects it without proposing a no-op.',
  killers: ['4d-first-after-restart'],
  rule: 'calls-succeed',
});

class Mutant extends ReadIndexServer {
  protected override async readLocally(key: Key, seen: Index): Promise<ClientRequestReply> {
    return this.replica.lastApplied < seen ? { status: 'unknown' } : super.readLocally(key, seen);
  }
}

export const start = startWithReadIndexServer(Mutant);
