import { defineMutant } from '#kit/mutant';
import { Copy, idOf, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A remove supersedes all adds of its item on the receiving replica, even concurrent ones.',
  killers: ['6b-add-wins'],
  rule: 'keeps-writes',
});

class Mutant extends Copy {
  protected override isSupersededBy(old: Write, write: Write): boolean {
    if (write.change.kind === 'remove') return this.supersedes(write.change, old);
    return write.ends.includes(idOf(old));
  }
}

export const start = startWithCopy(Mutant);
