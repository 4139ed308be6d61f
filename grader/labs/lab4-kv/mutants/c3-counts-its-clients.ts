import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server assigns client IDs from a counter, but omits the counter from snapshots.',
  killers: ['4c-restart'],
  rule: 'one-name-per-clerk',
});

class Mutant extends KvServer {
  count = 0;

  protected override registerClient(): Plain {
    const clientId = `client ${++this.count}`;
    this.state = this.kv.openSession(this.state, clientId);
    return { status: 'ok', clientId };
  }
}

export const start = startWithServer(Mutant);
