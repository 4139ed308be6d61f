import { defineMutant } from '#kit/mutant';
import {
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server evicts the session that was opened first, even if it is still in use.',
  killers: ['4c-forgotten'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends KvSessions {
  override touchSession(state: KvData, record: SessionRecord): KvData {
    const place = state.sessions.findIndex(({ clientId }) => clientId === record.clientId);
    return place < 0
      ? super.touchSession(state, record)
      : { ...state, sessions: state.sessions.with(place, record) };
  }
}

export const start = startWithSessions(Mutant);
