import { defineMutant } from '#kit/mutant';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A sticky server votes for a longer log even if it ends in an older term.',
  killers: ['3b-shorter-history'],
  rule: 'up-to-date',
});

export const start = startWithDesigns({
  isUpToDate: (theirs, own) =>
    theirs.lastLogTerm > own.lastLogTerm || theirs.lastLogIndex >= own.lastLogIndex,
});
