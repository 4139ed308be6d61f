import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import {
  createKv,
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps 30 sessions, but stores only 20 of them in a snapshot.',
  killers: ['4c-forgets-alike'],
  rule: 'replicas-agree',
});

class Sessions extends KvSessions {
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions.slice(-30);
  }
}

class Mutant extends KvServer {
  override snapshot(): Plain {
    const { data, sessions } = this.state as KvData;
    return { data, sessions: sessions.slice(-20) };
  }
}

const kv = createKv(new Sessions());

export const start = startWith({
  ...parts,
  kv,
  createServer: (env, servers, createRaft) =>
    new Mutant(env, servers, createRaft, { ...parts, kv }).start(),
});
