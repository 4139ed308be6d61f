import { defineMutant } from '#kit/mutant';
import type { Books, Step } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Call, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server answers reads from a cache that it never reloads after a restart.',
  killers: ['1c-torn-moment'],
  rule: 'results-match-ledger',
});

class Mutant extends AtMostOnceServer {
  #cached = this.service.initial;

  protected override save(books: Books, memory: Memory): void {
    this.#cached = books;
    super.save(books, memory);
  }

  protected override execute(call: Call, step: Step, before: Books): void {
    super.execute(call, step, call.method === 'balance' ? this.#cached : before);
  }
}

export const start = startWithServer(Mutant);
