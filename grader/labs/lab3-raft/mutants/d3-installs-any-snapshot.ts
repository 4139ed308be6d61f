import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower installs every snapshot, even one that is older than its state.',
  killers: ['3d-between-saves', '3d-swarm'],
  rule: 'restore-forward',
});

export const start = startWithDecisions({ ...raftDecisions, isNewSnapshot: () => true });
