import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A client resets a call's deadline on every retry.",
  killers: ['1a-nobody-there', '1a-swarm'],
  rule: 'ends-by-deadline',
});

class Mutant extends RpcClient {
  protected override async endAfter(call: OpenCall, within: Millis): Promise<void> {
    for (;;) {
      const left = call.lastTry + within - this.env.now();
      if (left <= 0) return this.giveUp(call);
      await this.env.sleep(left);
    }
  }
}

export const start = startWithClient(Mutant);
