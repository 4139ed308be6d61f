/**
 * The leader rejects a valid membership change until 300 ms after it was first requested. Every
 * server starts elections, even if it has never been a member or knows that it was removed.
 */
import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../../solutions/lab3-raft/challenges.ts';
import { MembershipServer } from '../../../../../solutions/lab3-raft/membership.ts';

export const withDelayedChanges = (Base: typeof MembershipServer): typeof MembershipServer =>
  class extends Base {
    readonly #asked = new Map<string, number>();

    protected override mayChange(servers: readonly NodeId[]): boolean {
      if (!super.mayChange(servers)) return false;
      const now = this.env.now();
      const since = this.#asked.get(servers.join()) ?? now;
      this.#asked.set(servers.join(), since);
      return now - since > 300;
    }

    /** E4: a server outside the configuration "doesn't have to start elections", so it may. */
    protected override startElection(): void {
      ChallengeServer.prototype['startElection'].call(this);
    }
  };

const Variant = withDelayedChanges(MembershipServer);

export const start = startWith({ createRaft: (...args) => new Variant(...args).start() });
