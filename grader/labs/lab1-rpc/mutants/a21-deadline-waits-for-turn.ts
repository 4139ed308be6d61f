import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client queues all but eight calls, and starts no deadline for a queued call.',
  killers: ['1a-no-reply'],
  rule: 'ends-by-deadline',
});

class Mutant extends RpcClient {
  async #waitForTurn(call: OpenCall): Promise<void> {
    while ([...this.open.values()].indexOf(call) >= 8) await this.env.sleep(10);
  }

  protected override async sendWithRetries(call: OpenCall): Promise<void> {
    await this.#waitForTurn(call);
    await super.sendWithRetries(call);
  }

  protected override async endAfter(call: OpenCall, within: Millis): Promise<void> {
    await this.#waitForTurn(call);
    await super.endAfter(call, within);
  }
}

export const start = startWithClient(Mutant);
