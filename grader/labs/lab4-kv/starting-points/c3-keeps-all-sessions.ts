/** Before step C3: clerks choose their own IDs, and sessions never expire. */
import { startWith, type Parts } from '../../../../labs/lab4-kv/node.ts';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/kv-clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import {
  createKv,
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';

export class KeepsAllSessions extends KvSessions {
  override findSession(state: KvData, session: Session): SessionRecord {
    const { clientId } = session;
    return super.findSession(state, session) ?? { clientId, sequenceNum: 0, answer: null };
  }
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions;
  }
}

export class NamesItself extends KvClerk {
  protected override async register(): Promise<void> {
    this.clientId = `${this.env.id} ${this.env.random()}`;
  }
}

const kv = createKv(new KeepsAllSessions());

export const partsWithAllSessions: Parts = {
  ...parts,
  kv,
  createServer: createServerOf({ ...parts, kv }),
  createClerk: (env, servers) => new NamesItself(env, servers),
};

export const start = startWith(partsWithAllSessions);
