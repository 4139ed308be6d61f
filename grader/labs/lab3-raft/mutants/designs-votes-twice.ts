import { defineMutant } from '#kit/mutant';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A sticky server with no leader votes for every candidate in its term.',
  killers: ['3a-one-vote'],
  rule: 'one-vote',
});

export const start = startWithDesigns({
  mayGrantVote: ({ currentTerm }, { term }) => term === currentTerm,
});
