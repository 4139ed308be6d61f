import { defineMutant } from '#kit/mutant';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits its no-op and later entries as soon as one follower has them.',
  killers: ['3b-no-majority'],
  rule: 'commit-majority',
});

export const start = startWithDesigns({
  majorityIndex: (indexes) => indexes.toSorted((a, b) => b - a)[1] ?? 0,
});
