import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A call that returned `unknown` stays in the table, so the watermark never passes it.',
  killers: ['1c-forgetting'],
  rule: 'bounds-server-memory',
});

class Mutant extends RpcClient {
  readonly #expired = new Set<OpenCall>();

  protected override giveUp(call: OpenCall): void {
    this.#expired.add(call);
    call.settle(this.outcomeAtDeadline());
  }

  protected override shouldRetry(call: OpenCall): boolean {
    return super.shouldRetry(call) && !this.#expired.has(call);
  }
}

export const start = startWithClient(Mutant);
