import { defineMutant } from '#kit/mutant';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves every part of the updated ledger except the owners.',
  killers: ['1b-lost-reply'],
  rule: 'results-match-ledger',
});

class Mutant extends AtMostOnceServer {
  protected override save(books: Books, memory: Memory): void {
    const { owners } = this.env.disk.load('books') ?? books;
    super.save({ ...books, owners }, memory);
  }
}

export const start = startWithServer(Mutant);
