import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type WriteId } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A remove supersedes at most 128 adds of its item.',
  killers: ['6b-stays-removed'],
  rule: 'removed-stays-removed',
});

class Mutant extends Copy {
  override findSuperseded(change: Change): WriteId[] {
    return super.findSuperseded(change).slice(0, 128);
  }
}

export const start = startWithCopy(Mutant);
