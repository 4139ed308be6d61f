import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs } from '../../../../labs/lab4-kv/types.ts';
import { KvSessions, type KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server re-executes a duplicate `cas`.',
  killers: ['4b-lock'],
  rule: 'repeats-first-answer',
});

class Mutant extends KvSessions {
  isCas = false;
  override answerRequest(state: KvData, request: ClientRequestArgs) {
    this.isCas = request.operation.op === 'cas';
    return super.answerRequest(state, request);
  }
  override isDuplicate(...said: Parameters<KvSessions['isDuplicate']>): boolean {
    return !this.isCas && super.isDuplicate(...said);
  }
}

export const start = startWithSessions(Mutant);
