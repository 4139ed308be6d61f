/** A server starts an election only if the latest configuration in its log includes it. */
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { MembershipServer } from '../../../../../solutions/lab3-raft/membership.ts';

class Variant extends MembershipServer {
  protected override startElection(): void {
    if (this.isMember) super.startElection();
    else this.resetElectionTimer();
  }
}

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
