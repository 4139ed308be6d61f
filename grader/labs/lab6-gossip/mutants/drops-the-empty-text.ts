import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A read omits an item that is the empty string.',
  killers: ['6a-any-text'],
  rule: 'keeps-writes',
});

class Mutant extends Copy {
  protected override listValues(changes: readonly Change[]): string[] {
    return [...new Set(changes.flatMap((change) => ('value' in change && change.value) || []))];
  }
}

export const start = startWithCopy(Mutant);
