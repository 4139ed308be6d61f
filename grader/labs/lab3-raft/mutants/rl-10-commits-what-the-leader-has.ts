import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower sets `commitIndex` to `leaderCommit`, even if its own log is shorter.',
  killers: ['3b-commit-what-agrees'],
  rule: 'no-throw',
});

export const start = startWithDecisions({
  ...raftDecisions,
  followerCommit: (commitIndex, leaderCommit) => Math.max(commitIndex, leaderCommit),
});
