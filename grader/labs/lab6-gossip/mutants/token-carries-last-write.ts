import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { PaddedTokenReplica } from './shared/padded-token.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A token carries the latest write, however long its strings are.',
  killers: ['6c-stays-home'],
  rule: 'within-budget',
});

class Mutant extends PaddedTokenReplica {
  protected override findExtra(): Plain {
    return this.log.slice(-1);
  }
}

export const start = startWithReplica(Mutant);
