import { defineMutant } from '#kit/mutant';
import type { Millis, Protocol } from '#harness';
import { Quorum } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Retries use exponential backoff with no upper limit.',
  killers: ['7a-late-replies'],
  rule: 'majority-answers',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  protected override backOff(wait: Millis): Millis {
    return 2 * wait;
  }
}

export const start = startWithRegister(undefined, Mutant);
