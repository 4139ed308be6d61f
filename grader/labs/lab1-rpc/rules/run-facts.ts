/** Tracks the state that the rules share, and turns trace events into `RunWatcher` callbacks. */
import {
  pack,
  type EventOf,
  type MessageId,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import { isFields } from '../../../kit/values.ts';
import { WorldFacts } from '../../../kit/facts.ts';
import type { MonitorContext, RuleGroup } from '../../../kit/monitor.ts';
import { Watchers } from '../../../kit/watchers.ts';
import { ApplicationCalls } from './application-calls.ts';
import type { ReceivedReply, Call, Request } from './calls.ts';
import type { SentReply, RunWatcher } from './run-watcher.ts';
import { wasSent } from './was-sent.ts';
import { DeadlineChecks } from './deadlines.ts';
import { BankLedger, type SaveEvent } from './ledger.ts';
import { NodeState } from './node-state.ts';
import { readMemo } from './wire.ts';

/** The request IDs and message hashes that one node has sent to another. */
type SentMessages = { readonly ids: Map<string, Call[]>; readonly hashes: Set<number> };

/** How many replies to keep per node, for showing where a wrong outcome came from. */
const MAX_RECENT_REPLIES = 32;

export class RunFacts {
  readonly world = new WorldFacts((id) => new NodeState(id));
  readonly deadlines: DeadlineChecks;
  readonly servers = new Map<NodeId, BankLedger>();
  /** The genuine and forged requests that have been delivered, keyed by server and memo. */
  readonly genuineRequests = new Set<string>();
  readonly forgedRequests = new Map<string, EventOf<'deliver'>[]>();
  readonly #watchers: Watchers<RunWatcher>;
  readonly #links = new Map<string, SentMessages>();
  /** The datagrams that the scenario tampered with or injected. */
  readonly #alteredDatagrams = new Set<MessageId>();
  readonly #application: ApplicationCalls;

  constructor(context: MonitorContext, groups: readonly RuleGroup<RunFacts, RunWatcher>[]) {
    this.deadlines = new DeadlineChecks(this.world, context);
    const watchers = groups.flatMap((group) => group.watch(context, this));
    this.#watchers = new Watchers([this.deadlines.watcher, ...watchers]);
    this.#application = new ApplicationCalls(this.world, this.#watchers);
  }

  /** Every call and intent, keyed by memo. */
  get calls(): ReadonlyMap<string, Call> {
    return this.#application.calls;
  }

  observe(event: TraceEvent): void {
    this.world.observe(event);
    switch (event.type) {
      case 'send':
        return this.#send(event);
      case 'deliver':
        return this.#deliver(event);
      case 'tamper':
        this.#alteredDatagrams.add(event.id);
        return;
      case 'durable':
        return this.#durable(event);
      case 'torn':
        return event.kept ? this.#durable(event) : undefined;
      case 'probe':
        return this.#probe(event);
      case 'invoke':
        return this.#application.recordInvoke(event);
      case 'return':
        return this.#application.recordReturn(event);
      case 'start':
      case 'resume': {
        const node = this.world.node(event.node);
        return node.isUp
          ? this.#watchers.notify('onAwake', node, event.type === 'start')
          : undefined;
      }
      case 'crash':
        return this.#watchers.notify('onCrash', this.world.node(event.node));
      case 'calm':
        return this.#watchers.notify('onCalm');
    }
  }

  finish(): void {
    this.#watchers.notify('onFinish');
  }

  server(id: NodeId): BankLedger {
    let server = this.servers.get(id);
    if (!server)
      this.servers.set(id, (server = new BankLedger(id, (memo) => this.calls.get(memo))));
    return server;
  }

  // ---- The network ----

  #link(from: NodeId, to: NodeId): SentMessages {
    const key = `${from}>${to}`;
    let link = this.#links.get(key);
    if (!link) this.#links.set(key, (link = { ids: new Map(), hashes: new Set() }));
    return link;
  }

  #send(event: EventOf<'send'>): void {
    if (event.forged) {
      this.#alteredDatagrams.add(event.id);
      return;
    }
    const { node, to, message } = event;
    const link = this.#link(node, to);
    link.hashes.add(pack(message, 'message').hash);
    this.#watchers.notify('onSend', event);
    if (!isFields(message) || typeof message['id'] !== 'string') return;
    if (message['kind'] === 'request') this.#request(event, link, message['id'], message);
    else if (message['kind'] === 'reply')
      this.#reply(event, message['id'], message['result'] ?? null);
  }

  #request(
    event: EventOf<'send'>,
    link: SentMessages,
    id: string,
    message: { readonly [key: string]: Plain },
  ): void {
    const memo = readMemo(message['args']);
    if (memo === undefined) return;
    const { at, node, life, to } = event;
    const made = this.calls.get(memo);
    const call = made?.node === node ? made : undefined;
    const request: Request = {
      event,
      at,
      node,
      life,
      to,
      id,
      memo,
      method: String(message['method']),
      args: message['args'] ?? null,
      extra: message['extra'],
      call,
    };
    if (call) {
      const named = link.ids.get(id);
      if (!named) link.ids.set(id, [call]);
      else if (!named.includes(call)) named.push(call);
      call.ids.add(id);
    }
    this.#watchers.notify('onRequestSent', request);
    if (!call) return;
    call.requests.set(event.id, request);
    call.first ??= request;
    call.last = request;
  }

  #reply(event: EventOf<'send'>, id: string, result: Plain): void {
    const { node, life, to } = event;
    const calls = this.#link(to, node).ids.get(id) ?? [];
    for (const call of calls) call.lastReplySent = event;
    const reply: SentReply = { event, server: this.server(node), life, to, id, result, calls };
    this.#watchers.notify('onReplySent', reply);
  }

  #deliver(event: EventOf<'deliver'>): void {
    const { id: datagram, message, node, from } = event;
    if (!isFields(message) || typeof message['id'] !== 'string') return;
    const { kind, id } = message;
    const touched = this.#alteredDatagrams.has(datagram);
    const isGenuine = !touched || wasSent(message, this.#link(from, node).hashes);
    if (kind === 'reply')
      return this.#answer(event, id, message['result'], { isGenuine, isUntouched: !touched });
    const memo = kind === 'request' ? readMemo(message['args']) : undefined;
    if (memo === undefined) return;
    if (!isGenuine) {
      const key = `${node} ${memo}`;
      this.forgedRequests.set(key, [...(this.forgedRequests.get(key) ?? []), event]);
      return;
    }
    this.genuineRequests.add(`${node} ${memo}`);
    const call = this.calls.get(memo);
    if (call?.to === node && call.node === from) call.requestArrivals.push(event);
  }

  #answer(
    event: EventOf<'deliver'>,
    id: string,
    result: Plain | undefined,
    integrity: Pick<ReceivedReply, 'isGenuine' | 'isUntouched'>,
  ): void {
    const { at, node, from, life } = event;
    const calls = this.#link(node, from).ids.get(id) ?? [];
    const { status, value } = isFields(result) ? result : {};
    const answer: ReceivedReply = {
      event,
      at,
      from,
      id,
      status: String(status),
      value,
      hasSharedId: calls.length > 1,
      ...integrity,
    };
    const { recentReplies } = this.world.node(node);
    recentReplies.push({ calls, ...answer });
    if (recentReplies.length > MAX_RECENT_REPLIES) recentReplies.shift();
    for (const call of calls) {
      if (integrity.isUntouched && call.firstReplyInLife?.life !== life)
        call.firstReplyInLife = event;
      if (call.isOver) continue;
      call.receivedReplies.push(answer);
      this.#watchers.notify('onReplyReceived', call, answer);
    }
  }

  // ---- The disk and the bank ----

  #durable(event: SaveEvent): void {
    const id = event.node;
    const { books, memory } = event.cells;
    if (books !== undefined && books !== (this.servers.get(id)?.books ?? null)) {
      const saved = this.server(id).recordSave(event, books);
      this.#watchers.notify('onBooksSaved', saved);
    }
    if (memory === undefined) return;
    const node = this.world.node(id);
    node.memorySaves++;
    this.#watchers.notify('onMemorySaved', node, event, memory);
  }

  #probe(event: EventOf<'probe'>): void {
    const { node, life, name, at, data } = event;
    if (name !== 'step' || !isFields(data)) return;
    const { memo, value, receipts, think = 0 } = data;
    if (typeof memo !== 'string') return;
    const server = this.server(node);
    const begunAt = at - Number(think);
    const step = { event, begunAt, life, value: value ?? null, receipts: Number(receipts) };
    server.addStep(memo, step);
    this.#watchers.notify('onStep', server, memo, step);
  }
}
