import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A counter mistakes two increments of the same amount for duplicates.',
  killers: ['6b-count-apart'],
  rule: 'counts-once',
});

class Mutant extends Copy {
  protected override sumUp(changes: readonly Change[]): number {
    const amounts = new Set(changes.map((change) => ('by' in change ? change.by : 0)));
    return [...amounts].reduce((sum, by) => sum + by, 0);
  }
}

export const start = startWithCopy(Mutant);
