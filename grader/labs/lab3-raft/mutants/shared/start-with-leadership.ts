import { startWith, type Start } from '../../../../../labs/lab3-raft/node.ts';
import {
  ChallengeServer,
  type TransferableLeadership,
} from '../../../../../solutions/lab3-raft/challenges.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';

/** Starts the solution to steps E1 to E3 with a mutant's leadership class. */
export function startWithLeadership(OwnLeadership: typeof TransferableLeadership): Start {
  class Server extends ChallengeServer {
    protected override becomeLeader(): Leadership {
      return super.becomeLeader(new OwnLeadership(this));
    }
  }
  return startWith({ createRaft: (...args) => new Server(...args).start() });
}
