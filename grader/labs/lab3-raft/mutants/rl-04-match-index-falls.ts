import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader lowers `matchIndex` when a successful reply to an older request arrives late.',
  killers: ['3b-late-answers'],
  rule: 'few-bytes',
});

export const start = startWithDecisions({
  ...raftDecisions,
  advanceProgress: (_, lastSent) => ({ matchIndex: lastSent, nextIndex: lastSent + 1 }),
});
