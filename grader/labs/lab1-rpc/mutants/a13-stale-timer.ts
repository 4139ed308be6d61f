import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { MAX_OPEN } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A finished call's timer ends the newer call that has reused its table slot.",
  killers: ['1a-swarm'],
  rule: 'honest-outcome',
});

class Mutant extends RpcClient {
  protected override async endAfter(call: OpenCall, within: Millis): Promise<void> {
    await this.env.sleep(within);
    const slot = (one: OpenCall) => one.number % MAX_OPEN;
    const inSlot = [...this.open.values()].find((one) => slot(one) === slot(call));
    if (inSlot) this.giveUp(inSlot);
  }
}

export const start = startWithClient(Mutant);
