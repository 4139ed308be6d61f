import { defineMutant } from '#kit/mutant';
import { QuorumRegister } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A put takes its tag's timestamp from the server's clock.",
  killers: ['7a-clocks'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override chooseTime(): number {
    return this.env.now();
  }
}

export const start = startWithRegister(Mutant);
