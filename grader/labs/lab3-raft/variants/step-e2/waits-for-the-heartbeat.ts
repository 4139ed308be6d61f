import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { ELECTION_TIMEOUT_MAX } from '../../../../../labs/lab3-raft/types.ts';
import {
  ChallengeServer,
  TransferableLeadership,
} from '../../../../../solutions/lab3-raft/challenges.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';

/**
 * The leader sends TimeoutNow once, after its successor's next reply, and abandons the transfer if
 * that goes unanswered for 120 ms. A second transfer request replaces the first.
 */
class Impatient extends TransferableLeadership {
  #transfers = 0;
  #hasAsked = false;

  override async transferTo(successor: NodeId): Promise<void> {
    const transfer = ++this.#transfers;
    this.successor = successor;
    this.#hasAsked = false;
    await this.server.env.sleep(ELECTION_TIMEOUT_MAX);
    if (this.#transfers === transfer) this.successor = undefined;
  }

  protected override sendTimeoutNowIfReady(): void {
    const { env } = this.server;
    const { successor, term } = this;
    const transfer = this.#transfers;
    if (successor === undefined || this.#hasAsked || !this.hasCaughtUp(successor)) return;
    this.#hasAsked = true;
    env.spawn('TimeoutNow', async () => {
      const args = { term, leaderId: env.id };
      const reply = await env.rpc.call(successor, 'TimeoutNow', args, { timeout: 120 });
      if (!reply && this.#transfers === transfer) this.successor = undefined;
    });
  }
}

class Variant extends ChallengeServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Impatient(this));
  }

  override transferLeadership(to: NodeId): void {
    const { leadership } = this;
    if (leadership) this.env.spawn('transfer', () => leadership.transferTo(to));
  }
}

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
