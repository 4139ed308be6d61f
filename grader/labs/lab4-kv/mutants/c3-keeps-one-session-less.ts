import { defineMutant } from '#kit/mutant';
import { MAX_SESSIONS } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps 19 sessions instead of 20.',
  killers: ['4c-forgets-alike'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends KvSessions {
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions.slice(1 - MAX_SESSIONS);
  }
}

export const start = startWithSessions(Mutant);
