import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Removing the empty string removes every item from the cart.',
  killers: ['6b-similar-items'],
  rule: 'keeps-writes',
});

class Mutant extends Copy {
  protected override supersedes(change: Change, old: Write): boolean {
    if (change.kind === 'put') return true;
    if (change.kind !== 'remove' || !('value' in old.change)) return false;
    return !change.value || old.change.value === change.value;
  }
}

export const start = startWithCopy(Mutant);
