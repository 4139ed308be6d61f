/** Checks that no replica stays stuck while the rest of its group serves the clients. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { Index } from '#lab3';
import type { Operation } from '../../../../../labs/lab4-kv/types.ts';
import type { Monitor } from '../../../../kit/monitor.ts';
import { cite, formatMs, isFields } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { FindOwners } from './recovery-rules.ts';

type Context = RuleContext<['replicas-catch-up']>;

/** Long enough for a leader that backs up by only one entry per heartbeat. */
export const MAX_REPLICA_STALL: Millis = 120_000;

export class CatchUpRule implements Monitor {
  readonly #context: Context;
  readonly #findOwners: FindOwners;
  readonly #applied = new Map<NodeId, Index>();
  /** Pending requests, keyed by call number. */
  readonly #requests = new Map<number, EventOf<'invoke'>>();
  /** When each server was last sent a request. A server may wait for one to start its Raft. */
  readonly #askedAt = new Map<NodeId, Millis>();
  /** The first reply that showed a server to be behind, if it has applied nothing since. */
  readonly #stalls = new Map<NodeId, EventOf<'return'>>();

  constructor(context: Context, findOwners: FindOwners) {
    this.#context = context;
    this.#findOwners = findOwners;
  }

  observe(event: TraceEvent): void {
    const { type } = event;
    if (type === 'probe' && isFields(event.data)) {
      if (event.name === 'apply') this.#setApplied(event.node, event.data['index']);
      if (event.name === 'restore') this.#setApplied(event.node, event.data['lastIncludedIndex']);
    } else if (type === 'crash') this.#setApplied(event.node, 0);
    else if (type === 'invoke' && event.method === 'ask') {
      this.#requests.set(event.call, event);
      this.#askedAt.set(event.args[0] as NodeId, event.at);
    } else if (type === 'return') this.#checkReplicas(event);
  }

  #setApplied(server: NodeId, index: unknown): void {
    this.#applied.set(server, Number(index));
    this.#stalls.delete(server);
  }

  /**
   * Runs only after a successful request. Before that, a new leader may not know which entries are
   * committed, so its followers can't be expected to apply them.
   */
  #checkReplicas(reply: EventOf<'return'>): void {
    const request = this.#requests.get(reply.call);
    this.#requests.delete(reply.call);
    if (!request || !isFields(reply.value) || reply.value['status'] !== 'ok') return;
    const [target, { key }] = request.args as unknown as [NodeId, Operation];
    const owners = this.#findOwners(key);
    if (!owners?.servers.includes(target) || request.at < owners.since) return;
    const index = this.#applied.get(target) ?? 0;
    for (const server of owners.servers) {
      const applied = this.#applied.get(server) ?? 0;
      if (applied >= index || (this.#askedAt.get(server) ?? -1) < owners.since) continue;
      const first = this.#stalls.get(server);
      if (!first || first.at < owners.since) this.#stalls.set(server, reply);
      else if (reply.at - first.at > MAX_REPLICA_STALL) {
        const text =
          `${server} has applied no entry for ${formatMs(reply.at - first.at)}, although it is ` +
          `running and connected. It is at index ${applied}, and ${target} is at ${index}.`;
        this.#context.report('replicas-catch-up', server, text, [
          cite(first, `gets an answer while ${server} is behind`),
          cite(reply, `gets an answer while ${server} is still at index ${applied}`),
        ]);
      }
    }
  }
}
