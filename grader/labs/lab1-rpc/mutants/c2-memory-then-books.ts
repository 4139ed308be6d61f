import { defineMutant } from '#kit/mutant';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves the results first, and then saves the ledger separately.',
  killers: ['1c-torn-moment', '1c-storm'],
  rule: 'saves-before-replying',
});

class Mutant extends AtMostOnceServer {
  protected override save(books: Books, memory: Memory): void {
    this.env.disk.save({ memory });
    this.env.disk.save({ books });
  }
}

export const start = startWithServer(Mutant);
