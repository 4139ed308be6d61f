import { defineMutant } from '#kit/mutant';
import { MAX_SESSIONS, type ClientRequestArgs } from '../../../../labs/lab4-kv/types.ts';
import {
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server evicts sessions only when it executes a write.',
  killers: ['4c-many-clerks'],
  rule: 'forgets-old-sessions',
});

class Mutant extends KvSessions {
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions;
  }

  override answerRequest(before: KvData, request: ClientRequestArgs) {
    const { state, reply } = super.answerRequest(before, request);
    if (request.operation.op === 'get') return { state, reply };
    return { state: { ...state, sessions: state.sessions.slice(-MAX_SESSIONS) }, reply };
  }
}

export const start = startWithSessions(Mutant);
