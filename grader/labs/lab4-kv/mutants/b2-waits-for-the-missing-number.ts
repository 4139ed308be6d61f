import { defineMutant } from '#kit/mutant';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server executes a session's calls only if their sequence numbers have no gaps.",
  killers: ['4b-nobody-there'],
  rule: 'calls-succeed',
});

class Mutant extends KvSessions {
  override isOutdated(record: SessionRecord, session: Session): boolean {
    return super.isOutdated(record, session) || session.sequenceNum > record.sequenceNum + 1;
  }
}

export const start = startWithSessions(Mutant);
