import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client always uses the same initial retry pause, regardless of the round-trip time.',
  killers: ['1e-thrift'],
  rule: 'few-messages-and-bytes',
});

export class FixedPauseClient extends RpcClient {
  protected override retryTimeout(): Millis {
    return 300;
  }
}

export const start = startWithClient(FixedPauseClient);
