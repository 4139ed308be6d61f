import { defineMutant } from '#kit/mutant';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import {
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server opens a session for any request with sequence number 1, even an expired session.',
  killers: ['4c-forgotten'],
  rule: 'exactly-once',
});

class Mutant extends KvSessions {
  override findSession(state: KvData, session: Session): SessionRecord | undefined {
    const { clientId, sequenceNum } = session;
    const opened = { clientId, sequenceNum: 0, answer: null };
    return super.findSession(state, session) ?? (sequenceNum === 1 ? opened : undefined);
  }
}

export const start = startWithSessions(Mutant);
