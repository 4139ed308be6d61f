import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client picks every retry pause from the same range, so its pauses never grow.',
  killers: ['1a-herd'],
  rule: 'backs-off',
});

class Mutant extends RpcClient {
  protected override nextPause(_attempt: number, timeout: Millis, jitter: number): Millis {
    return super.nextPause(0, timeout, jitter);
  }
}

export const start = startWithClient(Mutant);
