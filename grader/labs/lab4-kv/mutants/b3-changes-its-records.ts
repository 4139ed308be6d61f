import { defineMutant } from '#kit/mutant';
import {
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server modifies session records in place.',
  killers: ['4c-many-clerks'],
  rule: 'no-throw',
});

class Mutant extends KvSessions {
  override touchSession(state: KvData, record: SessionRecord): KvData {
    return super.touchSession(state, Object.assign(this.findSession(state, record) ?? {}, record));
  }
}

export const start = startWithSessions(Mutant);
