import { defineMutant } from '#kit/mutant';
import type { ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type SessionRecord } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server answers a duplicate with `null` if the original result was an empty string.',
  killers: ['4b-lost-reply'],
  rule: 'repeats-first-answer',
});

class Mutant extends KvSessions {
  protected override replyToDuplicate({ answer }: SessionRecord): ClientRequestReply {
    return { status: 'ok', answer: answer || null };
  }
}

export const start = startWithSessions(Mutant);
