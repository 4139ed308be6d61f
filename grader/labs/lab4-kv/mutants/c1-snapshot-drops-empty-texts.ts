import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import type { KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A snapshot omits keys whose value is an empty string.',
  killers: ['4c-restart'],
  rule: 'restores-its-state',
});

class Mutant extends KvServer {
  override snapshot(): Plain {
    const { data, sessions } = this.state as KvData;
    return { data: Object.fromEntries(Object.entries(data).filter(([, text]) => text)), sessions };
  }
}

export const start = startWithServer(Mutant);
