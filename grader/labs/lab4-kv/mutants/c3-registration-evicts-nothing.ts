import { defineMutant } from '#kit/mutant';
import { KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server evicts sessions when it executes a request, but not when it opens a session.',
  killers: ['4c-many-clerks'],
  rule: 'snapshot-is-small',
});

class Mutant extends KvSessions {
  override openSession(state: KvData, clientId: string): KvData {
    return { ...state, sessions: [...state.sessions, { clientId, sequenceNum: 0, answer: null }] };
  }
}

export const start = startWithSessions(Mutant);
