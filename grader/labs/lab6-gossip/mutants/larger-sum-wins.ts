import { defineMutant } from '#kit/mutant';
import type { Found, Query } from '../../../../labs/lab6-gossip/types.ts';
import { Copy } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica assumes that the larger of two subtotals from a peer is the newer one.',
  killers: ['6b-count-down'],
  rule: 'counts-once',
});

class Mutant extends Copy {
  override find(query: Query): Found {
    if (query.type !== 'counter') return super.find(query);
    const [sums, largest] = [new Map<number, number>(), new Map<number, number>()];
    for (const { origin, change } of this.liveWrites(query.key)) {
      const sum = (sums.get(origin) ?? 0) + this.sumUp([change]);
      sums.set(origin, sum);
      largest.set(origin, Math.max(sum, largest.get(origin) ?? sum));
    }
    return [...largest.values()].reduce((a, b) => a + b, 0);
  }
}

export const start = startWithCopy(Mutant);
