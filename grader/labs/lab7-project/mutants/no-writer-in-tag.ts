import { defineMutant } from '#kit/mutant';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "Tags omit the writer's ID, so writes with equal timestamps are unordered.",
  killers: ['7a-rivals'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override isNewer(a: Copy, b: Copy): boolean {
    return a.time > b.time;
  }
}

export const start = startWithRegister(Mutant);
