import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'The server answers a duplicate request by recomputing the result from the current ledger.',
  killers: ['1b-lost-reply', '1b-first-answer', '1b-swarm'],
  rule: 'correct-result',
});

class Mutant extends AtMostOnceServer {
  protected override resendReply(call: Call): void {
    this.env.spawn('step again', async () => {
      const step = await this.service.begin(call.method, call.args);
      this.reply(call, { status: 'ok', value: step(this.loadBooks()).value });
    });
  }
}

export const start = startWithServer(Mutant);
