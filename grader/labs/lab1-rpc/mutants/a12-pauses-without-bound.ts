import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client doubles its retry pause with no upper limit.',
  killers: ['1a-lost-datagrams', '1a-herd'],
  rule: 'keeps-trying',
});

class Mutant extends RpcClient {
  protected override nextPause(attempt: number, timeout: Millis, jitter: number): Millis {
    return timeout * 2 ** attempt * (1 + jitter);
  }
}

export const start = startWithClient(Mutant);
