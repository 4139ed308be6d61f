import { defineMutant } from '#kit/mutant';
import type { Args, Method } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A client keeps a reference to the application's `args` object instead of a copy.",
  killers: ['1a-reused-arguments'],
  rule: 'nothing-invented',
});

class Mutant extends RpcClient {
  protected override copyArgs<M extends Method>(args: Args<M>): Args<M> {
    return args;
  }
}

export const start = startWithClient(Mutant);
