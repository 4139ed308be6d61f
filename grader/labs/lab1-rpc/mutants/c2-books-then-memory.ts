import { defineMutant } from '#kit/mutant';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves the ledger first, and then saves the results separately.',
  killers: ['1c-torn-moment', '1c-storm'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override save(books: Books, memory: Memory): void {
    this.env.disk.save({ books });
    this.env.disk.save({ memory });
  }
}

export const start = startWithServer(Mutant);
