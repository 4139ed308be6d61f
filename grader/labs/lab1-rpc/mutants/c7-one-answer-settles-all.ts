import { defineMutant } from '#kit/mutant';
import type { Outcome } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'When a call ends, the client reports that all earlier calls have ended, even pending ones.',
  killers: ['1c-forgetting'],
  rule: 'answers-eventually',
});

class Mutant extends RpcClient {
  #answered = 0;

  protected override settle(call: OpenCall, outcome: Outcome): void {
    this.#answered = Math.max(this.#answered, call.number);
    super.settle(call, outcome);
  }

  protected override watermark(): number {
    return this.#answered + 1;
  }
}

export const start = startWithClient(Mutant);
