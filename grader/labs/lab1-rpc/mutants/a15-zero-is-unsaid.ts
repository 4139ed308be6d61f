import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DEADLINE } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client treats a deadline of 0 ms as if there were none.',
  killers: ['1a-nobody-there', '1a-no-reply'],
  rule: 'ends-by-deadline',
});

class Mutant extends RpcClient {
  protected override endAfter(call: OpenCall, within: Millis): Promise<void> {
    return super.endAfter(call, within || DEADLINE);
  }
}

export const start = startWithClient(Mutant);
