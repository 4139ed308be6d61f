import { defineMutant } from '#kit/mutant';
import type { Answer } from '../../../../labs/lab4-kv/types.ts';
import {
  KvSessions,
  type KvData,
  type SessionRecord,
} from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A session keeps the results of all its calls, not only the last one.',
  killers: ['4c-forgotten'],
  rule: 'snapshot-is-small',
});

class Mutant extends KvSessions {
  override touchSession(state: KvData, record: SessionRecord): KvData {
    const old: (SessionRecord & { results?: Answer[] }) | undefined = this.findSession(
      state,
      record,
    );
    const longer = { ...record, results: [...(old?.results ?? []), record.answer] };
    return super.touchSession(state, longer);
  }
}

export const start = startWithSessions(Mutant);
