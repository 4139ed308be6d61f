import { defineMutant } from '#kit/mutant';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A leader with a no-op commits an older entry as soon as a majority has it.',
  killers: ['3b-old-entry-waits', '3c-figure-8'],
  rule: 'commit-own-term',
});

export const start = startWithDesigns({ mayCommit: () => true });
