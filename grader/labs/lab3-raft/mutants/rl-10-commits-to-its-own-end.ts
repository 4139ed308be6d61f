import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

export const declaration = defineMutant({
  mistake:
    'A follower caps `leaderCommit` at the end of its own log instead of at the last new entry.',
  killers: ['3b-commit-what-agrees'],
  rule: 'commit-min',
});

class Mutant extends RaftServer {
  override commitTo(index: Index): void {
    super.commitTo(Math.min(index, lastIndex(this.log)));
  }
}

export const start = startWith({
  createRaft: (env, servers, machine) =>
    new Mutant(env, servers, machine, {
      ...raftDecisions,
      followerCommit: (commitIndex, leaderCommit) => Math.max(commitIndex, leaderCommit),
    }).start(),
});
