import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica indexes writes by key in a plain object, which inherits `constructor`.',
  killers: ['6a-any-text'],
  rule: 'no-throw',
});

class Mutant extends Copy {
  protected override liveWrites(key: Key): readonly Write[] {
    const writes = Object.fromEntries(this.live)[key] ?? [];
    return [...writes];
  }
}

export const start = startWithCopy(Mutant);
