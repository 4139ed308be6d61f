import { defineMutant } from '#kit/mutant';
import type { Outcome } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client returns `refused` only after a retry is also refused.',
  killers: ['1a-nobody-there'],
  rule: 'quiet-after-end',
  curedByWaits: {
    start: 'With the delay, the first refusal arrives after the second request.',
    message: 'With the delay, the first refusal arrives after the second request.',
  },
});

class Mutant extends RpcClient {
  protected override settle(call: OpenCall, outcome: Outcome): void {
    if (outcome.status !== 'refused' || call.tries > 1) super.settle(call, outcome);
  }
}

export const start = startWithClient(Mutant);
