import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, idOf, type WriteId } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A put or remove supersedes only one write, even if it should supersede several.',
  killers: ['6b-siblings', '6b-add-wins'],
  rule: 'removed-stays-removed',
});

class Mutant extends Copy {
  override findSuperseded(change: Change): WriteId[] {
    const old = this.liveWrites(change.key).find((one) => this.supersedes(change, one));
    return old ? [idOf(old)] : [];
  }
}

export const start = startWithCopy(Mutant);
