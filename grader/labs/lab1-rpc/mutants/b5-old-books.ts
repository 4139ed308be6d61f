import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server loads the ledger before an `await` and updates that stale copy afterward.',
  killers: ['1b-overtaken', '1b-swarm'],
  rule: 'books-only-grow',
});

class Mutant extends AtMostOnceServer {
  protected override async work(call: Call): Promise<void> {
    const before = this.loadBooks();
    this.markStarted(call);
    const step = await this.service.begin(call.method, call.args);
    this.markEnded(call);
    this.execute(call, step, before);
  }
}

export const start = startWithServer(Mutant);
