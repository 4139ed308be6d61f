import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { PaddedTokenReplica } from './shared/padded-token.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A token lists every counter that has been incremented.',
  killers: ['6c-stays-home'],
  rule: 'within-budget',
});

class Mutant extends PaddedTokenReplica {
  protected override findExtra(): Plain {
    return [...new Set(this.log.flatMap(({ change }) => ('by' in change ? [change.key] : [])))];
  }
}

export const start = startWithReplica(Mutant);
