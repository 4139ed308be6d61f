import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client checks the deadline only at the end of each retry pause.',
  killers: ['1a-nobody-there', '1a-no-reply'],
  rule: 'ends-by-deadline',
});

class Mutant extends RpcClient {
  readonly #deadlines = new Map<OpenCall, Millis>();

  protected override async endAfter(call: OpenCall, within: Millis): Promise<void> {
    this.#deadlines.set(call, this.env.now() + within);
  }

  protected override shouldRetry(call: OpenCall): boolean {
    if (this.env.now() >= (this.#deadlines.get(call) ?? Infinity)) this.giveUp(call);
    return super.shouldRetry(call);
  }
}

export const start = startWithClient(Mutant);
