import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import type { KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A snapshot drops one of two pairs whose `key=value` strings are equal.',
  killers: ['4c-restart'],
  rule: 'restores-its-state',
});

class Mutant extends KvServer {
  override snapshot(): Plain {
    const state = this.state as KvData;
    const pairs = new Map(Object.entries(state.data).map((pair) => [pair.join('='), pair]));
    return { ...state, data: Object.fromEntries(pairs.values()) };
  }
}

export const start = startWithServer(Mutant);
