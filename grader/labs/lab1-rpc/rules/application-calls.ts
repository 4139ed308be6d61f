/** Tracks the calls and intents that applications make, and the results that they get. */
import type { EventOf } from '#harness';
import { isFields } from '../../../kit/values.ts';
import type { WorldFacts } from '../../../kit/facts.ts';
import type { Watchers } from '../../../kit/watchers.ts';
import { formatName } from '../story/format-name.ts';
import type { OutcomeQuery, Call } from './calls.ts';
import type { NodeState } from './node-state.ts';
import type { RunWatcher } from './run-watcher.ts';
import { DEADLINE, readMemo } from './wire.ts';

type PendingInvocation =
  | { readonly kind: 'call' | 'intend' | 'forget'; readonly call: Call }
  | { readonly kind: 'outcome'; readonly asked: OutcomeQuery };

type CallDetails = Pick<Call, 'to' | 'method' | 'args' | 'deadline' | 'intent'>;

export class ApplicationCalls {
  /** All calls and intents, keyed by memo (the unique label in a call's arguments, such as m1). */
  readonly calls = new Map<string, Call>();
  readonly #world: WorldFacts<NodeState>;
  readonly #watchers: Watchers<RunWatcher>;
  readonly #pending = new Map<number, PendingInvocation>();

  constructor(world: WorldFacts<NodeState>, watchers: Watchers<RunWatcher>) {
    this.#world = world;
    this.#watchers = watchers;
  }

  recordInvoke(event: EventOf<'invoke'>): void {
    const { method, args, call: number } = event;
    if (method === 'call' || method === 'intend') {
      const call = method === 'call' ? this.#recordCall(event) : this.#recordIntent(event);
      if (call) this.#pending.set(number, { kind: method, call });
      return;
    }
    const node = this.#world.node(event.node);
    const call = node.intents.get(String(args[0]));
    if (!call) return;
    if (method === 'forget') {
      if (call.intent) call.intent.forgotten ??= event;
      this.#pending.set(number, { kind: 'forget', call });
    } else if (method === 'outcome') {
      const asked: OutcomeQuery = { event, call, isAnswered: false };
      node.outcomeQueries.add(asked);
      this.#pending.set(number, { kind: 'outcome', asked });
      this.#watchers.notify('onOutcomeAsked', asked);
    }
  }

  #recordCall(event: EventOf<'invoke'>): Call | undefined {
    const [, to, method, args, options] = event.args;
    const within = isFields(options) ? options['within'] : undefined;
    const deadline = event.at + (typeof within === 'number' ? within : DEADLINE);
    return this.#addCall(event, {
      to: String(to),
      method: String(method),
      args: args ?? null,
      deadline,
    });
  }

  /**
   * Records an `intend` call. Reusing an intent's name normally has no effect. But if a crash
   * interrupted the first `intend`, the client may not have saved that intent, so a different call
   * under the same name replaces it.
   */
  #recordIntent(event: EventOf<'invoke'>): Call | undefined {
    const [intent, to, method, args] = event.args;
    const name = String(intent);
    const { intents, memorySaves } = this.#world.node(event.node);
    const known = intents.get(name);
    if (known && (known.memo === readMemo(args) || known.intent?.promised)) return known;
    const what = { to: String(to), method: String(method), args: args ?? null, deadline: Infinity };
    const call = this.#addCall(event, {
      ...what,
      intent: { name: formatName(name), memoriesBefore: memorySaves },
    });
    if (call) intents.set(name, call);
    return call;
  }

  #addCall(event: EventOf<'invoke'>, what: CallDetails): Call | undefined {
    const memo = readMemo(what.args);
    if (memo === undefined) return undefined;
    const node = this.#world.node(event.node);
    const { at, life } = event;
    // Keep the spread last. This is a hot path, and V8 is much slower at creating an object literal
    // that starts with a spread.
    const call: Call = {
      event,
      memo,
      node: node.id,
      life,
      at,
      awakeBefore: node.awakeTime(at),
      client: what.intent ? `${life} durable` : `${life} ${String(event.args[0])}`,
      ids: new Set(),
      requests: new Map(),
      requestArrivals: [],
      receivedReplies: [],
      isOver: false,
      ...what,
    };
    this.calls.set(memo, call);
    node.openCalls.add(call);
    this.#watchers.notify('onCall', call);
    return call;
  }

  recordReturn(event: EventOf<'return'>): void {
    const number = event.call;
    const pending = this.#pending.get(number);
    if (!pending) return;
    this.#pending.delete(number);
    if (pending.kind === 'outcome') return this.#recordOutcome(pending.asked, event);
    const { kind, call } = pending;
    if (kind === 'call') {
      this.#endCall(call);
      call.settled = event;
      this.#watchers.notify('onSettled', call, event);
    } else if (kind === 'forget') {
      this.#endCall(call);
      this.#watchers.notify('onForgotten', call, this.#world.node(call.node));
    } else if (call.intent && !call.intent.promised) {
      call.intent.promised = event;
      this.#watchers.notify('onIntendReturned', call);
    }
  }

  #endCall(call: Call): void {
    call.isOver = true;
    this.#world.node(call.node).openCalls.delete(call);
  }

  #recordOutcome(asked: OutcomeQuery, event: EventOf<'return'>): void {
    const { call } = asked;
    asked.isAnswered = true;
    this.#world.node(call.node).outcomeQueries.delete(asked);
    this.#watchers.notify('onOutcomeReported', call, event);
    if (call.intent) call.intent.reportedOutcome ??= event;
  }
}
