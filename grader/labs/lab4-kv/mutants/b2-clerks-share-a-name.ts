import { defineMutant } from '#kit/mutant';
import type { ClerkEnv, Session } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'All clerks on one machine share a client ID and a sequence counter.',
  killers: ['4b-clerks-of-one-node'],
  rule: 'one-name-per-clerk',
});

/** All clerks on a machine share one session, which lasts until the machine restarts. */
const sessions = new WeakMap<ClerkEnv, Session>();

class Mutant extends KvClerk {
  protected override nextSession(clientId: string): Session {
    const shared = sessions.get(this.env) ?? { clientId, sequenceNum: 0 };
    const next = { ...shared, sequenceNum: shared.sequenceNum + 1 };
    sessions.set(this.env, next);
    return next;
  }
}

export const start = startWithClerk(Mutant);
