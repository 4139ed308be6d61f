import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A read lists an item once for each time it was added.',
  killers: ['6a-any-text'],
  rule: 'nothing-invented',
});

class Mutant extends Copy {
  protected override listValues(changes: readonly Change[]): string[] {
    return changes.flatMap((change) => ('value' in change ? [change.value] : []));
  }
}

export const start = startWithCopy(Mutant);
