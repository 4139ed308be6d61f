import { defineMutant } from '#kit/mutant';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server treats a client whose session has expired as a new client.',
  killers: ['4c-forgotten'],
  rule: 'repeats-first-answer',
});

class Mutant extends KvSessions {
  override findSession(state: KvData, session: Session) {
    const { clientId } = session;
    return super.findSession(state, session) ?? { clientId, sequenceNum: 0, answer: null };
  }
}

export const start = startWithSessions(Mutant);
