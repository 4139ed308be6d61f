import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { PaddedTokenReplica } from './shared/padded-token.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A token lists every item that has been removed.',
  killers: ['6c-stays-home'],
  rule: 'within-budget',
});

class Mutant extends PaddedTokenReplica {
  protected override findExtra(): Plain {
    return this.log.flatMap(({ change }) => (change.kind === 'remove' ? [change.value] : []));
  }
}

export const start = startWithReplica(Mutant);
