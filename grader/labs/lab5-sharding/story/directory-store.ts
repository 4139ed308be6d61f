import type { EventOf, NodeId, Plain, RpcMessage, TraceEvent } from '#harness';
import { parseClientReply, parseClientRequest, requestsIn, valueAfter } from '#kit/lab4';
import type { Key, Operation, Session, Value } from '#lab4';
import type { NodeRole } from './boot.ts';

/** An operation that the directory has executed. */
export type DirectoryWrite = { readonly key: Key; readonly before: Value; readonly value: Value };

/** Of so many sessions, the directory forgets none. */
const MIN_KEPT_SESSIONS = 20;

/**
 * What the directory holds, read off its log. Like its servers, it executes no request of a client
 * again, and none that arrives after a later one.
 *
 * With many clients, the log does not show whose session was forgotten. From then on, a write
 * counts when a reply shows its value: nobody can know of it earlier.
 */
export class DirectoryStore {
  readonly #servers = new Set<NodeId>();
  readonly #values = new Map<Key, Value>();
  /** The number of the last request of each client. */
  readonly #lastRequests = new Map<string, number>();
  /** Writes in the log that no reply has shown yet. */
  readonly #doubtful = new Map<Key, readonly Operation[]>();
  /** Requests to the directory, by their calls. */
  readonly #requests = new Map<number, Operation>();
  #registrations = 0;
  #lastApplied = 0;

  read(key: Key): Value {
    return this.#values.get(key) ?? null;
  }

  /** Returns what an event has changed. */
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
      this.#doubtful.set(key, [...(this.#doubtful.get(key) ?? []), operation]);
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

  /** The key has held this value. So the doubtful write that leaves it was executed. */
  #confirm(key: Key, value: Value): readonly DirectoryWrite[] {
    const doubtful = this.#doubtful.get(key) ?? [];
    const place = doubtful.findIndex((one) => valueAfter(this.read(key), one) === value);
    const write = doubtful[place];
    if (!write || value === this.read(key)) return [];
    this.#doubtful.set(key, doubtful.slice(place + 1));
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
