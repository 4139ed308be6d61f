import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client doubles its retry pause with `<<`, which overflows after about 24 attempts.',
  killers: ['1a-herd'],
  rule: 'backs-off',
});

class Mutant extends RpcClient {
  protected override nextPause(attempt: number, timeout: Millis, jitter: number): Millis {
    const longest = Math.min(timeout << (attempt + 1), 1900);
    return Math.max(0, longest * (0.5 + jitter / 2));
  }
}

export const start = startWithClient(Mutant);
