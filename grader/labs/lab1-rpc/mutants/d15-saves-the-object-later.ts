import { defineMutant } from '#kit/mutant';
import type { Args, Method } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A client doesn't copy an intent's `args`, so it saves the application's later changes.",
  killers: ['1d-two-banks'],
  rule: 'nothing-invented',
});

class Mutant extends DurableRpcClient {
  protected override copyArgs<M extends Method>(args: Args<M>): Args<M> {
    return args;
  }
}

export const start = startWithDurableClient(Mutant);
