import { defineMutant } from '#kit/mutant';
import type { Outcome } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client completes the right call, but returns the latest result for that method.',
  killers: ['1a-crossed-replies'],
  rule: 'own-reply',
});

class Mutant extends RpcClient {
  readonly #latest = new Map<string, Outcome>();

  protected override settle(call: OpenCall, outcome: Outcome): void {
    if (outcome.status === 'unknown') return super.settle(call, outcome);
    this.#latest.set(call.method, outcome);
    this.env.spawn('settle soon', async () => {
      await this.env.sleep(0.5);
      super.settle(call, this.#latest.get(call.method) ?? outcome);
    });
  }
}

export const start = startWithClient(Mutant);
