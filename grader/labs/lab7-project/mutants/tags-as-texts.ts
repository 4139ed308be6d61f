import { defineMutant } from '#kit/mutant';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server compares tag timestamps as strings.',
  killers: ['7a-any-text'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  protected override isNewer(a: Copy, b: Copy): boolean {
    return `${a.time} ${a.writer}` > `${b.time} ${b.writer}`;
  }
}

export const start = startWithRegister(Mutant);
