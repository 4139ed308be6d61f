import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client checks that a call is still pending before each pause, but not after it.',
  killers: ['1a-nobody-there', '1a-lost-datagrams'],
  rule: 'quiet-after-end',
});

class Mutant extends RpcClient {
  protected override async sendWithRetries(call: OpenCall): Promise<void> {
    for (let attempt = 0, open = true; open; attempt++) {
      this.send(call);
      open = this.shouldRetry(call);
      await this.env.sleep(this.nextPause(attempt, this.retryTimeout(call.to), this.env.random()));
    }
  }
}

export const start = startWithClient(Mutant);
