import { defineMutant } from '#kit/mutant';
import type { Session } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't execute a call unless it has seen the previous sequence number.",
  killers: ['4b-nobody-there'],
  rule: 'calls-succeed',
});

class Mutant extends KvSessions {
  override isOutdated(record: SessionRecord, { sequenceNum }: Session): boolean {
    return sequenceNum < record.sequenceNum || sequenceNum > record.sequenceNum + 1;
  }
}

export const start = startWithSessions(Mutant);
