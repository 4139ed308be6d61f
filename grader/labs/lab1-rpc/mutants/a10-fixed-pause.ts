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
  protected override nextPause(_attempt: number, patience: Millis, draw: number): Millis {
    return super.nextPause(0, patience, draw);
  }
}

export const start = startWithClient(Mutant);
