import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client adds no jitter to its retry pauses.',
  killers: ['1a-herd'],
  rule: 'adds-jitter',
});

class Mutant extends RpcClient {
  protected override nextPause(attempt: number, timeout: Millis): Millis {
    return super.nextPause(attempt, timeout, 1);
  }
}

export const start = startWithClient(Mutant);
