import { defineMutant } from '#kit/mutant';
import type { Books, Result } from '../../../../labs/lab1-rpc/types.ts';
import {
  AtMostOnceServer,
  type Call,
  type ClientRecord,
  type Memory,
} from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves the IDs of executed calls, but keeps their results in a variable.',
  killers: ['1c-next-life', '1c-torn-moment', '1c-storm'],
  rule: 'correct-result',
});

class Mutant extends AtMostOnceServer {
  readonly #answers = new Map<string, Result>();

  protected override remember(record: ClientRecord, number: number): ClientRecord {
    return super.remember(record, number, { status: 'ok', value: null });
  }

  protected override commit(call: Call, books: Books, memory: Memory, result: Result): void {
    this.#answers.set(call.id, result);
    super.commit(call, books, memory, result);
  }

  protected override resendReply(call: Call, known: Result): void {
    super.resendReply(call, this.#answers.get(call.id) ?? known);
  }
}

export const start = startWithServer(Mutant);
