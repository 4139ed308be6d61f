import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower applies one more entry than `leaderCommit` allows.',
  killers: ['3b-no-majority'],
  rule: 'apply-committed',
});

const oneMore = (commitIndex: Index, leaderCommit: Index, lastNew: Index): Index =>
  Math.max(commitIndex, Math.min(leaderCommit + 1, lastNew));

export const start = startWithDecisions({ ...raftDecisions, followerCommit: oneMore });
