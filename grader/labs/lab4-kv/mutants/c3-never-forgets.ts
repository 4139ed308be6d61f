import { defineMutant } from '#kit/mutant';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server never evicts a session.',
  killers: ['4c-forgotten'],
  rule: 'snapshot-is-small',
});

class Mutant extends KvSessions {
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions;
  }
}

export const start = startWithSessions(Mutant);
