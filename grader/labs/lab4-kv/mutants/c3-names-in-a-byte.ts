import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server uses only the lowest byte of the registration's log index as the client ID.",
  killers: ['4c-many-clerks'],
  rule: 'one-name-per-clerk',
});

class Mutant extends KvServer {
  protected override registerClient(index: Index): Plain {
    return super.registerClient(index % 256);
  }
}

export const start = startWithServer(Mutant);
