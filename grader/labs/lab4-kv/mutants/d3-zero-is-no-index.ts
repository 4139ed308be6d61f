import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply, Key } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk treats a session read as a normal read if it hasn't seen any log index yet.",
  killers: ['4d-old-copies'],
  rule: 'answers-session-reads',
});

class Mutant extends ReadIndexServer {
  protected override readLocally(key: Key, seen: Index): Promise<ClientRequestReply> {
    return seen ? super.readLocally(key, seen) : this.read(key);
  }
}

export const start = startWithReadIndexServer(Mutant);
