/** Part E: "You can do E1, E2 and E3 in any order". This server ignores `options.preVote`. */
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../../solutions/lab3-raft/challenges.ts';

export const start = startWith({
  createRaft: (env, servers, machine) => new ChallengeServer(env, servers, machine, {}).start(),
});
