import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Once the server knows 100 clients, it ignores all new ones.',
  killers: ['1b-ghost'],
  rule: 'answers-eventually',
});

class Mutant extends AtMostOnceServer {
  protected override async work(call: Call): Promise<void> {
    const clients = Object.keys(this.loadMemory());
    if (clients.length < 100 || clients.includes(call.client)) await super.work(call);
  }
}

export const start = startWithServer(Mutant);
