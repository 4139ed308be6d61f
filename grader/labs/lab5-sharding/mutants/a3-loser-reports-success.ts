import type { Outcome } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller reports success even if a different controller wrote the configuration.',
  killers: ['5a-two-controllers'],
  rule: 'changes-count',
});

class Mutant extends Configs {
  protected override hasWon({ status }: Outcome): boolean {
    return status === 'ok';
  }
}

export const start = startWithConfigs(Mutant);
