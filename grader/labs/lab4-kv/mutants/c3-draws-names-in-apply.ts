import type { Plain } from '#harness';
import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Each server picks a random client ID when it applies a registration.',
  killers: ['4c-restart'],
  rule: 'replicas-agree',
});

class Mutant extends KvServer {
  protected override registerClient(index: Index): Plain {
    return super.registerClient(index + this.env.random());
  }
}

export const start = startWithServer(Mutant);
