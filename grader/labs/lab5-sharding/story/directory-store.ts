import type { EventOf, NodeId, Plain, RpcMessage, TraceEvent } from '#harness';
import { parseClientReply, parseClientRequest, requestsIn, valueAfter } from '#kit/lab4';
import type { Key, Operation, Session, Value } from '#lab4';
import type { NodeRole } from './boot.ts';

/** A change to a key in the directory. */
export type DirectoryWrite = { readonly key: Key; readonly before: Value; readonly value: Value };

/** The directory must keep at least this many sessions. */
const MIN_KEPT_SESSIONS = 20;

/**
 * Reconstructs the directory's contents from its log. Like the real servers, it skips duplicate and
 * outdated requests.
 *
 * Once there are enough clients for sessions to expire, the log no longer shows which writes were
 * executed. From then on, a write counts when a reply reveals its value, since no client could know
 * of it earlier.
 */
export class DirectoryStore {
  readonly #servers = new Set<NodeId>();
  readonly #values = new Map<Key, Value>();
  /** The highest sequence number of each client. */
  readonly #lastRequests = new Map<string, number>();
  /** Writes that are in the log, but that no reply has confirmed yet. */
  readonly #unconfirmed = new Map<Key, readonly Operation[]>();
  /** The operation of each request to the directory, by call number. */
  readonly #requests = new Map<number, Operation>();
  #registrations = 0;
  #lastApplied = 0;

  read(key: Key): Value {
    return this.#values.get(key) ?? null;
  }

  /** Processes an event, and returns any writes that are now known to have been executed. */
  observe(event: TraceEvent): readonly DirectoryWrite[] {
    if (event.type === 'probe') return this.#observeProbe(event);
    if (event.type !== 'deliver' && event.type !== 'send') return [];
    if (!this.#servers.has(event.node)) return [];
    if (event.type === 'send') return this.#observeReply(event.message);
    const request = parseClientRequest(event.message);
    if (request) this.#requests.set(request.call, request.args.operation);
    if ((event.message as RpcMessage | null)?.method === 'RegisterClient') this.#registrations++;
    return [];
  }

  #observeProbe({ node, name, data }: EventOf<'probe'>): readonly DirectoryWrite[] {
    if (name === 'role' && (data as NodeRole).role === 'directory') this.#servers.add(node);
    if (name !== 'apply' || !this.#servers.has(node)) return [];
    const { index, command } = data as { readonly index: number; readonly command: Plain };
    // The servers apply the same entries, and after a restart they apply old ones again.
    if (index <= this.#lastApplied) return [];
    this.#lastApplied = index;
    return requestsIn(command).flatMap(({ operation, session }) => {
      if (this.#isRepeated(session) || operation.op === 'get') return [];
      const { key } = operation;
      if (Math.max(this.#registrations, this.#lastRequests.size) <= MIN_KEPT_SESSIONS)
        return this.#execute(operation);
      this.#unconfirmed.set(key, [...(this.#unconfirmed.get(key) ?? []), operation]);
      return [];
    });
  }

  #observeReply(message: Plain): readonly DirectoryWrite[] {
    const said = parseClientReply(message);
    const asked = said && this.#requests.get(said.call);
    if (!asked || said.reply.status !== 'ok') return [];
    const { answer } = said.reply;
    return [answer, valueAfter(answer, asked)].flatMap((value) => this.#confirm(asked.key, value));
  }

  /** Called when a reply shows that `key` held `value`. Applies the matching unconfirmed write. */
  #confirm(key: Key, value: Value): readonly DirectoryWrite[] {
    const unconfirmed = this.#unconfirmed.get(key) ?? [];
    const place = unconfirmed.findIndex((one) => valueAfter(this.read(key), one) === value);
    const write = unconfirmed[place];
    if (!write || value === this.read(key)) return [];
    this.#unconfirmed.set(key, unconfirmed.slice(place + 1));
    return this.#execute(write);
  }

  #isRepeated(session: Session | undefined): boolean {
    if (!session) return false;
    const { clientId, sequenceNum } = session;
    if (sequenceNum <= (this.#lastRequests.get(clientId) ?? 0)) return true;
    this.#lastRequests.set(clientId, sequenceNum);
    return false;
  }

  #execute(operation: Operation): readonly DirectoryWrite[] {
    const { key } = operation;
    const before = this.read(key);
    const value = valueAfter(before, operation);
    if (value === before) return [];
    this.#values.set(key, value);
    return [{ key, before, value }];
  }
}
