import { defineMutant } from '#kit/mutant';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { DirectReplica } from './shared/direct-replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica accepts writes out of sequence, and never requests the ones that it skipped.',
  killers: ['6a-lost-messages'],
  rule: 'spreads',
});

class Mutant extends DirectReplica {
  protected override isReady(write: Write): boolean {
    return this.isNew(write);
  }
}

export const start = startWithReplica(Mutant);
