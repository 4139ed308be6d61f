import { defineMutant } from '#kit/mutant';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves the ledger but keeps its results only in a variable.',
  killers: ['1c-torn-moment', '1c-next-life', '1c-storm'],
  rule: 'at-most-once',
});

export class InMemoryServer extends AtMostOnceServer {
  #memory: Memory = {};

  protected override loadMemory(): Memory {
    return this.#memory;
  }

  protected override save(books: Books, memory: Memory): void {
    this.#memory = memory;
    this.env.disk.save({ books });
  }
}

export const start = startWithServer(InMemoryServer);
