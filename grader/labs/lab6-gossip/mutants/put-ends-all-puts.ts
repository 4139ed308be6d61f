import { defineMutant } from '#kit/mutant';
import { Copy, idOf, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A put replaces all values on the receiving replica, even those from concurrent puts.',
  killers: ['6b-siblings'],
  rule: 'keeps-writes',
});

class Mutant extends Copy {
  protected override isSupersededBy(old: Write, write: Write): boolean {
    return write.change.kind === 'put' || write.ends.includes(idOf(old));
  }
}

export const start = startWithCopy(Mutant);
