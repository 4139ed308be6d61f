/** Builds traces of calls, messages and log entries for testing Lab 4's rules. */
import type { Millis, NodeId, Plain } from '#harness';
import type {
  CallOptions,
  ClientRequestArgs,
  ClientRequestReply,
  Key,
  Operation,
  Outcome,
  Session,
  Value,
} from '../../../../labs/lab4-kv/types.ts';
import type { MonitorFactory, RuleBook } from '../../../kit/monitor.ts';
import {
  HandWrittenRpcRun,
  type ArrivedRequest,
  type SentMessage,
} from '../../../tests/support/kit/hand-written-run.ts';
import { assignedIdMonitor } from './sessions/assigned-id-rule.ts';
import { lab4Rules } from './index.ts';

export const get = (key: Key = 'x'): Operation => ({ op: 'get', key });
export const put = (value: Value, key: Key = 'x'): Operation => ({ op: 'put', key, value });
export const append = (value: string, key: Key = 'x'): Operation => ({ op: 'append', key, value });
export const cas = (expected: Value, value: Value, key: Key = 'x'): Operation => ({
  op: 'cas',
  key,
  expected,
  value,
});

export const ok = (answer: Value) => ({ status: 'ok', answer }) as const;
export const UNKNOWN = { status: 'unknown' } as const;
export const REFUSED = { status: 'not-leader' } as const;
export const EXPIRED = { status: 'session-expired' } as const;

/** A call that hasn't returned yet. */
export type OpenCall = {
  readonly node: NodeId;
  readonly life: number;
  readonly call: number;
  readonly method: string;
};

export const SERVERS = ['n1', 'n2', 'n3'];

/** Omits Raft's monitor, which has its own tests, because these traces don't run Raft. */
const omitRaftMonitors = ({ monitors }: RuleBook): readonly MonitorFactory[] =>
  monitors.filter(({ rules }) => !rules.some((id) => id.startsWith('raft/')));

/** In most of these tests, clerks choose their own IDs, which is allowed before step C3. */
const rulesForSelfAssignedIds: RuleBook = {
  ...lab4Rules,
  monitors: lab4Rules.monitors.filter((monitor) => monitor !== assignedIdMonitor),
};

export class HandWrittenKvRun extends HandWrittenRpcRun {
  #lastIndex = 0;
  readonly #ruleBook: RuleBook;

  constructor(
    clients: readonly NodeId[] = ['c1', 'c2', 'c3'],
    servers: readonly NodeId[] = SERVERS,
    ruleBook = rulesForSelfAssignedIds,
    options = {},
  ) {
    super(omitRaftMonitors(ruleBook), options);
    this.#ruleBook = ruleBook;
    for (const node of servers) this.start(node).probe(node, 'servers', servers);
    for (const node of clients) this.start(node).probe(node, 'clerks', 2);
  }

  /** The IDs of the violated rules, in the order in which the rules are defined. */
  get brokenRules(): readonly string[] {
    const broken = new Set(this.violations.map(({ rule }) => rule));
    return this.#ruleBook.rules.map(({ id }) => id).filter((id) => broken.has(id));
  }

  // ---- Calls ----

  protected invoke(node: NodeId, method: string, ...args: readonly unknown[]): OpenCall {
    const call = { node, life: this.life(node), call: this.next(), method };
    this.emit({ type: 'invoke', ...call, args: args as readonly Plain[] });
    return call;
  }

  /** Starts a call through a clerk. */
  call(client: NodeId, operation: Operation, options: CallOptions = {}, clerk = 0): OpenCall {
    return this.invoke(client, 'call', clerk, operation, options);
  }

  /** Starts a single request, without a clerk. */
  ask(client: NodeId, server: NodeId, operation: Operation, within: Millis = 1000): OpenCall {
    return this.invoke(client, 'ask', server, operation, within);
  }

  /** Makes a call return `outcome`. */
  end(call: OpenCall, outcome: Outcome | ClientRequestReply | null): this {
    return this.emit({ type: 'return', ...call, value: outcome as Plain });
  }

  peek(server: NodeId, value: Value, key: Key = 'x'): this {
    return this.emit({ type: 'return', ...this.invoke(server, 'peek', key), value });
  }

  execute(store: NodeId, operation: Operation, value: Value): this {
    return this.emit({ type: 'return', ...this.invoke(store, 'execute', operation), value });
  }

  // ---- Messages ----

  send(from: NodeId, to: NodeId, method: string, args: unknown): SentMessage {
    const call = this.next();
    const message = { kind: 'rpc', method, call, args } as Plain;
    return { ...this.emitSend(from, to, message, false), method, call };
  }

  /** Sends a ClientRequest. A `session` of 'a 1' means client ID a, sequence number 1. */
  request(from: NodeId, to: NodeId, operation: Operation, session?: string): SentMessage {
    const args: ClientRequestArgs = { operation, ...(session && { session: toSession(session) }) };
    return this.send(from, to, 'ClientRequest', args);
  }

  /** Delivers a duplicate of a message. */
  deliverCopy({ id, from, to, message, ...rest }: SentMessage): ArrivedRequest {
    const delivery = this.next();
    const event = { node: to, life: this.life(to), from, id, copy: 1, delivery, message };
    this.emit({ type: 'deliver', ...event });
    return { id, from, to, message, ...rest, delivery };
  }

  // ---- The log ----

  /** Applies a command as the next log entry on these servers. */
  apply(command: Plain, servers: readonly NodeId[] = SERVERS): this {
    this.#lastIndex++;
    for (const server of servers) this.probe(server, 'apply', { index: this.#lastIndex, command });
    return this;
  }

  // ---- Complete calls ----

  /** Emits all the events of a successful clerk call that returns `answer`. */
  complete(client: NodeId, operation: Operation, answer: Value, session: string): this {
    const call = this.call(client, operation);
    const sent = this.request(client, 'n1', operation, session);
    const arrived = this.deliver(sent);
    this.apply({ operation, session: toSession(session) });
    this.deliver(this.reply(arrived, ok(answer)));
    return this.end(call, ok(answer));
  }

  /** Like `complete`, but for a single request without a clerk. */
  completeAsk(client: NodeId, operation: Operation, answer: Value): this {
    const call = this.ask(client, 'n1', operation);
    const arrived = this.deliver(this.request(client, 'n1', operation));
    this.apply({ operation });
    this.deliver(this.reply(arrived, ok(answer)));
    return this.end(call, ok(answer));
  }
}

/** A run in which n1 is the established leader of term 1. */
export class RunWithLeader extends HandWrittenKvRun {
  constructor() {
    super();
    this.wait(300).heartbeat('n1', 1).wait(10);
  }

  heartbeat(leader: string, term: number): this {
    const args = { term, leaderId: leader, prevLogIndex: 0, prevLogTerm: 0, entries: [] };
    this.send(leader, leader === 'n2' ? 'n3' : 'n2', 'AppendEntries', { ...args, leaderCommit: 0 });
    return this;
  }
}

export function toSession(text: string): Session {
  const [clientId = '', number] = text.split(' ');
  return { clientId, sequenceNum: Number(number) };
}
