import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A client stops retrying after 1,000 attempts, even if the deadline hasn't passed.",
  killers: ['1a-lost-datagrams'],
  rule: 'keeps-trying',
});

class Mutant extends RpcClient {
  protected override shouldRetry(call: OpenCall): boolean {
    return super.shouldRetry(call) && call.tries < 1000;
  }
}

export const start = startWithClient(Mutant);
