import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't count a read as using a session.",
  killers: ['4c-forgotten'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends KvSessions {
  override answerRequest(state: KvData, request: ClientRequestArgs) {
    const answered = super.answerRequest(state, request);
    return request.operation.op === 'get' ? { ...answered, state } : answered;
  }
}

export const start = startWithSessions(Mutant);
