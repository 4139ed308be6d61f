import {
  deferred,
  type BootNode,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
  type World,
} from '#harness';
import type { Index, Proposed } from '#lab3';
import { RaftStory, type ServerOptions } from '#kit/lab3';
import type { Application } from '../../../../labs/lab4-kv/node.ts';
import type {
  CallOptions,
  ClientRequestReply,
  Key,
  Operation,
  Outcome,
  Value,
} from '../../../../labs/lab4-kv/types.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import { createKvBoot, type NodeOptions } from './boot.ts';
import { Turns } from './turns.ts';
import {
  isRegistration,
  operationsIn,
  parseAnsweredRegistration,
  parseClientReply,
  parseClientRequest,
} from './wire.ts';

/** The default timeout of `ask`. */
const REPLY_TIMEOUT: Millis = 1000;
/** The contract gives a server 2 seconds to reply. */
export const MAX_REPLY_TIME: Millis = 2100;
/** On a calm network, a call takes at most 6 seconds, and so does a move in Lab 5. */
const MAX_PROGRESS_TIME: Millis = 6500;

export type StoryCall = CallOptions & {
  readonly key?: Key;
  /** Which of the client's clerks makes the call. Defaults to 0. */
  readonly clerk?: number;
};

/** The context of a Lab 4 scenario: a Raft cluster as in Lab 3, plus clients. */
export class KvStory extends RaftStory {
  /** The key to use when a call doesn't specify one. */
  protected readonly defaultKey: Key = 'x';
  #replyTimeout: Millis = REPLY_TIMEOUT;
  #clientIds: readonly NodeId[] = [];
  /**
   * The clerks whose last call failed, as client → clerk index → the key of that call. Only clients
   * that have clerks get an entry.
   */
  readonly #failedCalls = new Map<NodeId, Map<number, Key>>();
  /** @internal The servers that have appended a command to their logs as leaders. */
  readonly proposers = new Set<NodeId>();
  /** @internal Whether the servers came from `startReadIndexServers`. */
  hasReadIndex = false;
  /** @internal The time after which the background traffic starts no new calls. */
  trafficEndsAt: Millis = 0;
  /** @internal Maps the delivery ID of each unanswered `RegisterClient` request to its server. */
  readonly pendingRegistrations = new Map<number, NodeId>();
  readonly #keys = new Set<Key>();
  #values = 0;
  readonly #crashes = new Map<NodeId, Promise<undefined>>();
  readonly #calls = new Turns(this.world);
  /** Maps the delivery ID of each unanswered request to the server that received it. */
  readonly #unanswered = new Map<number, NodeId>();
  /** The pending `ask` requests that haven't reached their server yet. */
  readonly #inFlight = new Set<{ readonly client: NodeId; readonly server: NodeId }>();
  #lastRequestAt: Millis | undefined;
  /** The delay between a server receiving a request and proposing it, measured once per run. */
  #lag: Millis | undefined;

  constructor(world: World, witnesses: Readonly<Record<string, string>>, program: NodeProgram) {
    super(world, witnesses, program);
    this.world.observe((event) => this.#observeRequests(event));
  }

  #observeRequests(event: TraceEvent): void {
    if (event.type === 'deliver' && parseClientRequest(event.message)) {
      const { from, node, delivery } = event;
      this.#unanswered.set(delivery, node);
      this.#lastRequestAt = event.at;
      const asked = [...this.#inFlight].find((one) => one.client === from && one.server === node);
      if (asked) this.#inFlight.delete(asked);
    } else if (event.type === 'deliver' && isRegistration(event.message))
      this.pendingRegistrations.set(event.delivery, event.node);
    else if (event.type === 'send') {
      this.#unanswered.delete(parseClientReply(event.message)?.delivery ?? -1);
      this.pendingRegistrations.delete(parseAnsweredRegistration(event.message) ?? -1);
    } else if (event.type === 'probe' && event.name === 'proposed') {
      if (this.#lastRequestAt) this.#lag ??= event.at - this.#lastRequestAt;
      if ((event.data as { readonly where?: Plain }).where) this.proposers.add(event.node);
    } else if (event.type === 'crash')
      for (const pending of [this.#unanswered, this.pendingRegistrations])
        for (const [delivery, node] of pending) if (node === event.node) pending.delete(delivery);
  }

  protected override createBoot(role: Plain): BootNode {
    return createKvBoot(this.program, role);
  }

  // ---- Nodes ----

  /** Part D: starts servers whose reads bypass the log. */
  startReadIndexServers(count: number): readonly NodeId[] {
    const options: ServerOptions & Pick<NodeOptions, 'readIndex'> = { readIndex: true };
    this.hasReadIndex = true;
    return this.startServers(count, options);
  }

  /** The clients started so far. */
  get clientIds(): readonly NodeId[] {
    return this.#clientIds;
  }

  /** Starts client nodes, such as `['c1', 'c2']`. Start the servers first. */
  startClients(ids: readonly NodeId[], clerks = 1): void {
    this.#clientIds = [...this.#clientIds, ...ids];
    for (const id of ids) this.startNode(id, this.clientRole(clerks));
    if (clerks > 0) for (const id of ids) this.#failedCalls.set(id, new Map());
  }

  /** @internal Starts a client whose clerk knows only one server, as in Lab 5's directory. */
  startClientOf(id: NodeId, server: NodeId): void {
    this.#clientIds = [...this.#clientIds, id];
    this.startNode(id, { servers: [server], clerks: 1 } satisfies NodeOptions);
  }

  /** @internal Whether a client was started with at least one clerk. */
  hasClerk(client: NodeId): boolean {
    return this.#failedCalls.has(client);
  }

  /** @internal Lists the clerks whose last call returned `unknown`, and the key that each used. */
  listFailedCalls(client: NodeId): { readonly clerk: number; readonly key: Key }[] {
    return [...(this.#failedCalls.get(client) ?? [])].map(([clerk, key]) => ({ clerk, key }));
  }

  /** The options that a client node is started with. */
  protected clientRole(clerks: number): Plain {
    return { servers: this.serverIds, clerks } satisfies NodeOptions;
  }

  /** A store without a network, for step A1. */
  startStore(id: NodeId): void {
    this.startNode(id, {});
  }

  protected startNode(id: NodeId, role: Plain): void {
    this.world.addNode(id, this.createBoot(role), role);
    this.world.startNode(id);
  }

  // ---- Calls ----

  /** Returns a fresh value: 'v1.', 'v2.', and so on. */
  nextValue(): string {
    return `v${++this.#values}.`;
  }

  /**
   * Runs an operation through a clerk, which retries for `within` ms (10,000 by default) and then
   * returns `{ status: 'unknown' }`. Calls to the same clerk are queued. Never resolves if the
   * client crashes.
   */
  async call(
    client: NodeId,
    operation: Operation,
    { clerk = 0, within, read }: StoryCall = {},
  ): Promise<Outcome> {
    const options = { ...(within !== undefined && { within }), ...(read && { read }) };
    const method = 'call' satisfies keyof Application;
    const outcome = await this.askClerk(client, [operation.key], method, clerk, operation, options);
    if ((outcome as Outcome | null)?.status === 'ok') this.#failedCalls.get(client)?.delete(clerk);
    else this.#failedCalls.get(client)?.set(clerk, operation.key);
    return outcome as Outcome;
  }

  /**
   * Calls a clerk. Records the call and its keys, so that the final check can wait for it to finish
   * and then read those keys.
   * @param args The method's arguments, starting with the clerk's index.
   */
  protected async askClerk(
    client: NodeId,
    keys: readonly Key[],
    method: string,
    ...args: readonly Plain[]
  ): Promise<Plain> {
    for (const key of keys) this.#keys.add(key);
    const outcome = await this.#calls.invoke(client, Number(args[0]), method, ...args);
    return outcome;
  }

  /** Waits until `isReached()`, for slightly longer than a call or a shard move may take. */
  waitForProgress(isReached: () => boolean): Promise<boolean> {
    return this.until(isReached, MAX_PROGRESS_TIME);
  }

  /** Waits until a node sends a message. A call may take a while to send its first request. */
  waitForSend(node: NodeId): Promise<boolean> {
    let hasSent = false;
    this.on('send', (event) => (hasSent ||= event.node === node));
    return this.waitForProgress(() => hasSent);
  }

  /** Resolves the next time the node crashes. */
  nextCrashOf(node: NodeId): Promise<undefined> {
    const known = this.#crashes.get(node);
    if (known) return known;
    const { promise, resolve } = deferred<undefined>();
    this.#crashes.set(node, promise);
    this.on('crash', (event) => {
      if (event.node !== node || this.#crashes.get(node) !== promise) return;
      this.#crashes.delete(node);
      // Resume the scenario in a separate event, not in the middle of the crash.
      void this.sleep(0).then(() => resolve(undefined));
    });
    return promise;
  }

  /** The keys that clients have used so far. */
  get usedKeys(): readonly Key[] {
    return [...this.#keys];
  }

  /** Reads a key ('x' by default, 'a' in Lab 5): `{ status: 'ok', answer }`, with null if unset. */
  get(client: NodeId, options: StoryCall = {}): Promise<Outcome> {
    return this.call(client, { op: 'get', key: options.key ?? this.defaultKey }, options);
  }

  /** Writes a value: `put('c1', { key: 'x' }, 'tea')`. The `answer` is the previous value. */
  put(client: NodeId, options: StoryCall = {}, value: Value = this.nextValue()): Promise<Outcome> {
    return this.call(client, { op: 'put', key: options.key ?? this.defaultKey, value }, options);
  }

  /** Appends: `append('c1', { key: 'x' }, 'tea')`. The `answer` is the previous value. */
  append(client: NodeId, options: StoryCall = {}, value = this.nextValue()): Promise<Outcome> {
    return this.call(client, { op: 'append', key: options.key ?? this.defaultKey, value }, options);
  }

  /** Writes `value` if the key holds `expected`. Either way, the `answer` is the previous value. */
  cas(
    client: NodeId,
    expected: Value,
    value: Value = this.nextValue(),
    options: StoryCall = {},
  ): Promise<Outcome> {
    const key = options.key ?? this.defaultKey;
    return this.call(client, { op: 'cas', key, expected, value }, options);
  }

  /**
   * Sends one request to one server, without a clerk. Returns undefined if there is no reply after
   * `within` ms (1,000 by default).
   */
  async ask(
    client: NodeId,
    server: NodeId,
    operation: Operation,
    within?: Millis,
  ): Promise<ClientRequestReply | undefined> {
    this.#keys.add(operation.key);
    const method = 'ask' satisfies keyof Application;
    const timeout = within ?? this.#replyTimeout;
    const asked = { client, server };
    this.#inFlight.add(asked);
    const reply = await this.world.invoke(client, method, server, operation, timeout);
    this.#inFlight.delete(asked);
    return (reply as ClientRequestReply | null) ?? undefined;
  }

  /** Makes `ask` wait as long as the contract allows a server to take. */
  allowSlowReplies(): void {
    this.#replyTimeout = MAX_REPLY_TIME;
  }

  /** Waits until servers have picked up the requests from `ask`, then `ms` longer. */
  async waitForRequests(ms: Millis): Promise<void> {
    await this.until(() => this.#inFlight.size === 0);
    await this.sleep(ms + (this.#lag ?? 0));
  }

  /** Uses `ask` to write a fresh value to the default key. */
  askPut(client: NodeId, server: NodeId, within?: Millis): Promise<ClientRequestReply | undefined> {
    const operation: Operation = { op: 'put', key: this.defaultKey, value: this.nextValue() };
    return this.ask(client, server, operation, within);
  }

  /** Uses `ask` to append a fresh value to the default key. */
  askAppend(
    client: NodeId,
    server: NodeId,
    within?: Millis,
  ): Promise<ClientRequestReply | undefined> {
    const operation: Operation = { op: 'append', key: this.defaultKey, value: this.nextValue() };
    return this.ask(client, server, operation, within);
  }

  /** Uses `ask` to read the default key. */
  askGet(client: NodeId, server: NodeId, within?: Millis): Promise<ClientRequestReply | undefined> {
    return this.ask(client, server, { op: 'get', key: this.defaultKey }, within);
  }

  /** Runs an operation on a store from `startStore`. */
  async execute(store: NodeId, operation: Operation): Promise<Value> {
    const method = 'execute' satisfies keyof Application;
    return (await this.world.invoke(store, method, operation)) as Value;
  }

  // ---- The log ----

  /** Observes each command that a server appends to its log. */
  onProposal(look: (proposed: { readonly node: NodeId; readonly index: Index }) => void): void {
    this.on('probe', ({ node, name, data }) => {
      const { where } = data as { readonly where?: Proposed | null };
      return name === 'proposed' && where && look({ node, index: where.index });
    });
  }

  /** Calls `look` for each operation in the entries that a server applies, including duplicates. */
  onApplied(
    look: (applied: { readonly node: NodeId; readonly operation: Operation }) => void,
  ): void {
    this.on('probe', ({ node, name, data }) => {
      if (name !== 'apply') return;
      const { command } = data as { readonly command: Plain };
      const results: unknown[] = operationsIn(command).map((operation) =>
        look({ node, operation }),
      );
      return results.some((one) => one instanceof Promise) && Promise.all(results);
    });
  }

  // ---- Ending a scenario ----

  /**
   * Heals the cluster, waits for `traffic` and open calls, has `reader` read every key, and
   * compares the replicas.
   */
  async settle(reader?: NodeId, traffic?: Promise<unknown>): Promise<void> {
    await this.healCluster();
    await traffic;
    await this.waitForCalls();
    if (reader !== undefined) for (const key of this.#keys) await this.get(reader, { key });
    await this.sleep(200);
    if (this.#unanswered.size > 0) await this.waitForReplies();
    await this.compareCopies();
  }

  /** @internal Waits for the background traffic to end, unless that takes too long. */
  waitForTraffic(): Promise<void> {
    return this.sleep(Math.min(MAX_PROGRESS_TIME, Math.max(0, this.trafficEndsAt - this.now())));
  }

  /** @internal Waits for the clerks' pending calls. The timeout exceeds the rules' time limit. */
  waitForCalls(): Promise<boolean> {
    return this.until(() => !this.#calls.isAnyOpen, 12_000);
  }

  /**
   * @internal Waits until the servers have answered every request that they received. A server must
   * reply within 2 seconds, even if the client has stopped waiting.
   */
  waitForReplies(): Promise<boolean> {
    return this.until(() => this.#unanswered.size === 0, MAX_REPLY_TIME);
  }

  /** @internal Whether a server has yet to answer a request that it received. */
  get hasOpenRequests(): boolean {
    return this.#unanswered.size > 0;
  }

  /** @internal Like `waitForReplies`, for the registrations with these delivery IDs. */
  async waitForRegistrations(ids = [...this.pendingRegistrations.keys()]): Promise<void> {
    const areAnswered = (): boolean => !ids.some((id) => this.pendingRegistrations.has(id));
    if (!areAnswered()) await this.until(areAnswered, MAX_REPLY_TIME);
  }

  /** Peeks at every used key on each running server, so that a rule can compare the replicas. */
  async compareCopies(): Promise<void> {
    for (const key of this.#keys)
      for (const id of this.serversUp())
        await this.world.invoke(id, 'peek' satisfies keyof Application, key);
  }
}
