/** The leader replicates to every server. Non-members are learners and don't count in quorums. */
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

class Teaching extends MembershipLeadership {
  override async sendHeartbeats(): Promise<void> {
    this.#meetAll();
    await super.sendHeartbeats();
  }

  override replicate(): void {
    super.replicate();
    this.#meetAll();
  }

  #meetAll(): void {
    for (const id of ['n1', 'n2', 'n3', 'n4', 'n5'])
      if (id !== this.server.env.id && !this.followers.has(id)) this.addFollower(id);
  }
}

class Variant extends MembershipServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Teaching(this));
  }
}

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
