import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import type { KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A snapshot stores the sessions in an object, which reorders them by client ID.',
  killers: ['4c-forgotten'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends KvServer {
  override snapshot(): Plain {
    const { data, sessions } = this.state as KvData;
    const byName = Object.fromEntries(sessions.map((one) => [one.clientId, one]));
    return { data, sessions: Object.values(byName) };
  }
}

export const start = startWithServer(Mutant);
