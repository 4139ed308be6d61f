import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Two concurrent puts on one server choose the same tag.',
  killers: ['7a-rivals'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override chooseTime(_: Key, newest: Copy): number {
    return newest.time + 1;
  }
}

export const start = startWithRegister(Mutant);
