import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import {
  ELECTION_TIMEOUT_MAX,
  type AppendEntriesArgs,
  type AppendEntriesReply,
  type Index,
} from '../../../../../labs/lab3-raft/types.ts';
import {
  ChallengeServer,
  TransferableLeadership,
} from '../../../../../solutions/lab3-raft/challenges.ts';
import type { Leadership, Follower } from '../../../../../solutions/lab3-raft/leadership.ts';

/** A read sends no messages of its own. It waits for replies to later heartbeats. */
export const withPassiveReads = <T extends typeof TransferableLeadership>(Base: T): T =>
  class extends (Base as typeof TransferableLeadership) {
    /**
     * Maps each request to the value of `#reads` when it was sent. `#answered` maps each follower
     * to the highest such value that it has acknowledged.
     */
    readonly #sentAfter = new WeakMap<AppendEntriesArgs, number>();
    readonly #answered = new Map<Follower, number>();
    #reads = 0;

    protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
      const args = super.appendEntriesArgs(nextIndex);
      this.#sentAfter.set(args, this.#reads);
      return args;
    }

    protected override handleAppendReply(
      follower: Follower,
      args: AppendEntriesArgs,
      reply: AppendEntriesReply,
    ): void {
      const newest = Math.max(this.#sentAfter.get(args) ?? 0, this.#answered.get(follower) ?? 0);
      this.#answered.set(follower, newest);
      super.handleAppendReply(follower, args, reply);
    }

    override async confirmLeadership(): Promise<boolean> {
      const { env } = this.server;
      const read = ++this.#reads;
      for (
        const end = env.now() + ELECTION_TIMEOUT_MAX - 10;
        env.now() < end;
        await env.sleep(10)
      ) {
        const fresh = [...this.followers].filter(
          ([, one]) => (this.#answered.get(one) ?? 0) >= read,
        );
        if (this.server.hasMajority(new Set([env.id, ...fresh.map(([id]) => id)]))) return true;
      }
      return false;
    }
  } as unknown as T;

const Waiting = withPassiveReads(TransferableLeadership);

class Variant extends ChallengeServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Waiting(this));
  }
}

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
