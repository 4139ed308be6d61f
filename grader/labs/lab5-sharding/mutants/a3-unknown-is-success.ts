import type { Outcome } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A controller assumes that its write succeeded if the directory doesn't reply.",
  killers: ['5a-lost-write'],
  rule: 'changes-count',
});

class Mutant extends Configs {
  protected override hasWon(outcome: Outcome): boolean {
    return outcome.status !== 'ok' || outcome.answer === null;
  }
}

export const start = startWithConfigs(Mutant);
