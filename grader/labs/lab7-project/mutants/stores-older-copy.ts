import { defineMutant } from '#kit/mutant';
import { QuorumRegister } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server stores every value it receives, even if it already has a newer one.',
  killers: ['7a-loss'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override isNewerThanStored(): boolean {
    return true;
  }
}

export const start = startWithRegister(Mutant);
