import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/kv-clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { createKv, KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';

export const declaration = defineMutant({
  mistake: "A clerk uses its machine's ID as its client ID.",
  killers: ['4b-clerks-of-one-node'],
  rule: 'one-name-per-clerk',
});

class Clerk extends KvClerk {
  protected override async register(): Promise<void> {
    this.clientId = this.env.id;
  }
}

/** Clerks don't register, so an unknown client is treated as new. */
class Sessions extends KvSessions {
  override findSession(state: KvData, { clientId }: Session) {
    const known = state.sessions.find((one) => one.clientId === clientId);
    return known ?? { clientId, sequenceNum: 0, answer: null };
  }
}

const kv = createKv(new Sessions());

export const start = startWith({
  ...parts,
  kv,
  createClerk: (env, servers) => new Clerk(env, servers),
  createServer: createServerOf({ ...parts, kv }),
});
