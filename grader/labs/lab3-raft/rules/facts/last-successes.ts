import type { Millis, NodeId } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { DeliveredReply } from './run-watcher.ts';

/** Tracks each follower's last successful AppendEntries reply, which determines nextIndex. */
export class LastSuccesses {
  /** Keyed by leader, then by follower. */
  readonly #successes = new Map<NodeId, Map<NodeId, DeliveredReply>>();

  record(delivered: DeliveredReply): void {
    const { method, reply, request, server, from } = delivered;
    if (method !== 'AppendEntries' || request.method !== method || !reply.success) return;
    let byFollower = this.#successes.get(server.id);
    if (!byFollower) this.#successes.set(server.id, (byFollower = new Map()));
    byFollower.set(from, delivered);
  }

  /**
   * Returns when the follower's last successful reply arrived, and the index that it acknowledged.
   * Returns undefined unless the request was sent in `term`.
   */
  find(leader: NodeId, follower: NodeId, term: Term): { at: Millis; index: Index } | undefined {
    const success = this.#successes.get(leader)?.get(follower);
    if (success?.request.method !== 'AppendEntries') return undefined;
    const { prevLogIndex, entries, term: asked } = success.request.args;
    return asked === term ? { at: success.at, index: prevLogIndex + entries.length } : undefined;
  }

  /**
   * Cites the follower's last successful reply, if it acknowledged exactly `index` and the leader
   * hasn't restarted since.
   */
  prove(leader: NodeId, follower: NodeId, index: Index): Evidence[] {
    const success = this.#successes.get(leader)?.get(follower);
    if (success?.request.method !== 'AppendEntries') return [];
    const { term, prevLogIndex, entries } = success.request.args;
    if (prevLogIndex + entries.length !== index || success.event.life < success.server.life)
      return [];
    const text =
      `receives ${follower}'s acknowledgment of entries up to ${index}, for a request from ` +
      `term ${term}`;
    return [cite(success.event, text)];
  }
}
