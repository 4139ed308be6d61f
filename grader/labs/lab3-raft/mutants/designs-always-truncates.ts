import { defineMutant } from '#kit/mutant';
import { append, cutFrom } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'In a Raft with no-ops, a follower truncates its log before every append.',
  killers: ['3b-overtaken'],
  rule: 'truncate-on-conflict',
});

export const start = startWithDesigns({
  merged: (log, prevLogIndex, entries) =>
    entries.length === 0 ? log : append(cutFrom(log, prevLogIndex + 1), entries),
});
