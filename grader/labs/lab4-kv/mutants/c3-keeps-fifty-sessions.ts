import { defineMutant } from '#kit/mutant';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps 50 sessions instead of 20.',
  killers: ['4c-many-clerks'],
  rule: 'forgets-old-sessions',
});

class Mutant extends KvSessions {
  override evictOldest(sessions: readonly SessionRecord[]): readonly SessionRecord[] {
    return sessions.slice(-50);
  }
}

export const start = startWithSessions(Mutant);
