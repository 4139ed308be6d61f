import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A client measures the round trip from its latest request, even if the call was retried.',
  killers: ['1e-thrift'],
  rule: 'few-messages-and-bytes',
});

class Mutant extends RpcClient {
  protected override mayMeasure(): boolean {
    return true;
  }
}

export const start = startWithClient(Mutant);
