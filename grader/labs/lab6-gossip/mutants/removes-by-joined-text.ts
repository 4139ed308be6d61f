import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A remove also affects other carts if key and item give the same `key:item` string.',
  killers: ['6b-similar-items'],
  rule: 'keeps-writes',
});

const join = (change: Change): string => `${change.key}:${'value' in change ? change.value : ''}`;

class Mutant extends Copy {
  override apply(write: Write): void {
    super.apply(write);
    if (write.change.kind !== 'remove') return;
    const isOther = (old: Write): boolean => join(old.change) !== join(write.change);
    for (const [key, writes] of this.live)
      if (key !== write.change.key) this.live.set(key, writes.filter(isOther));
  }
}

export const start = startWithCopy(Mutant);
