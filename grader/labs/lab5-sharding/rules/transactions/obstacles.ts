import type { EventOf, Millis, NodeId, Plain, TraceEvent } from '#harness';
import { parseClientRequest } from '#kit/lab4';
import { decisionKey } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';

type LockMessage = {
  readonly kind?: string;
  readonly method?: string;
  readonly args?: { readonly id?: string };
  readonly reply?: { readonly status?: string; readonly by?: string };
};

/** A client was told that `by` has locked a key. */
type KnownLock = { readonly client: NodeId; readonly by: string; readonly evidence: Evidence };

/** A request to lock keys, or the reply to one. */
function parseLockMessage(message: Plain): LockMessage | undefined {
  const one = message as LockMessage | null;
  return one?.method === 'PrepareTransaction' ? one : undefined;
}

/**
 * Tracks the locks and aborts that each client's transactions run into. Reports cite them to tell
 * bugs apart, because ignoring a lock and ignoring an abort can cause the same violation.
 */
export class Obstacles {
  /** The latest prepare reply for each client and server, if it was `locked`. */
  readonly #locks = new Map<string, KnownLock>();
  /** The client that sent each transaction's first prepare request. */
  readonly #owners = new Map<string, NodeId>();
  /** For each client, the latest request by any node to abort one of its transactions. */
  readonly #aborts = new Map<string, Evidence>();

  observe(event: TraceEvent): void {
    if (event.type === 'deliver' && !event.late) this.#observeReply(event);
    if (event.type === 'send') this.#observeRequest(event);
    if (event.type === 'crash') this.#forget(event.node);
  }

  /** A crash ends a client's transactions, so they no longer wait for anything. */
  #forget(node: NodeId): void {
    for (const [id, owner] of this.#owners) if (owner === node) this.#owners.delete(id);
    for (const [link, { client }] of this.#locks) if (client === node) this.#locks.delete(link);
  }

  #observeReply(event: EventOf<'deliver'>): void {
    const { node: client, from, message } = event;
    const { kind, reply } = parseLockMessage(message) ?? {};
    if (kind !== 'rpc-reply') return;
    this.#locks.delete(`${client} ${from}`);
    if (reply?.status !== 'locked') return;
    const own = this.#owners.get(reply.by ?? '') === client ? 'its own transaction ' : '';
    const evidence = cite(event, `learns from ${from} that ${own}${reply.by} has locked a key`);
    this.#locks.set(`${client} ${from}`, { client, by: reply.by ?? '', evidence });
  }

  #observeRequest(event: EventOf<'send'>): void {
    const { node, message } = event;
    const { id } = parseLockMessage(message)?.args ?? {};
    if (id !== undefined && !this.#owners.has(id)) this.#owners.set(id, node);
    const operation = parseClientRequest(message)?.args.operation;
    if (operation?.op !== 'cas' || operation.value !== 'abort') return;
    const aborted = [...this.#owners].find(([one]) => decisionKey(one) === operation.key);
    if (!aborted) return;
    const [name, owner] = aborted;
    this.#aborts.set(owner, cite(event, `asks the directory to abort transaction ${name}`));
  }

  /** Returns a client's `locked` replies, counting only each server's latest prepare reply. */
  findLocks(of: NodeId, since: Millis): Evidence[] {
    return this.#locksAgainst(of, since).map(({ evidence }) => evidence);
  }

  /** Like `findLocks`, but also cites the locks that the holders are waiting for. */
  findWaits(of: NodeId, since: Millis): Evidence[] {
    const own = this.#locksAgainst(of, since);
    const holders = new Set(own.map(({ by }) => this.#owners.get(by)));
    const theirs = [...holders].flatMap((one) => (one ? this.#locksAgainst(one, since) : []));
    return [...new Set([...theirs, ...own])].map(({ evidence }) => evidence);
  }

  #locksAgainst = (of: NodeId, since: Millis): KnownLock[] =>
    [...this.#locks.values()].filter(
      ({ client, evidence }) => client === of && evidence.at >= since,
    );

  findAborts(client: NodeId, since: Millis): Evidence[] {
    const abort = this.#aborts.get(client);
    return abort && abort.at >= since ? [abort] : [];
  }
}
