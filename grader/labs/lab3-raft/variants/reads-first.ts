/**
 * Part E: "You can do E1, E2 and E3 in any order". This server has reads, but no pre-vote and no
 * transfer. It's in no step's folder, because it can't pass `3e-swarm`, so it has its own test.
 */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

class Variant extends ChallengeServer {
  /** Registers no handlers for PreVote and TimeoutNow. */
  override start(): this {
    RaftServer.prototype.start.call(this);
    return this;
  }

  override transferLeadership(): never {
    return todo('E2');
  }
}

export const start = startWith({
  createRaft: (env, servers, machine) => new Variant(env, servers, machine, {}).start(),
});
