/** Feeds a hand-written sequence of events to monitors, and collects their violations. */
import {
  affectedNodes,
  pack,
  type FaultKind,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import {
  toProof,
  type Monitor,
  type MonitorFactory,
  type ReportViolation,
  type Violation,
} from '../../../kit/monitor.ts';

/** An event without its time. */
type EventWithoutTime = TraceEvent extends infer E
  ? E extends TraceEvent
    ? Omit<E, 'at'>
    : never
  : never;

/** A datagram that has been sent and can be delivered. */
export type SentDatagram = {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Plain;
};

export class HandWrittenRun {
  now: Millis = 0;
  readonly violations: Violation[] = [];
  readonly #faultsInForce: FaultKind[] = [];
  readonly #monitors: readonly Monitor[];
  readonly #lives = new Map<NodeId, number>();
  #timers: { readonly at: Millis; readonly check: () => void }[] = [];
  #count = 0;

  constructor(factories: readonly MonitorFactory[], options: { readonly [name: string]: Plain }) {
    const context = {
      report: (...[rule, node, text, proof]: Parameters<ReportViolation>) =>
        void this.violations.push({ rule, node, at: this.now, text, proof: proof.map(toProof) }),
      now: () => this.now,
      after: (ms: Millis, check: () => void) =>
        void this.#timers.push({ at: this.now + ms, check }),
      faultsInForce: () => this.#faultsInForce,
      options,
    };
    this.#monitors = factories.map((one) => one.create(context));
  }

  /** Returns an ID that is unique within this run. */
  protected next(): number {
    return this.#count++;
  }

  emit(event: EventWithoutTime): this {
    for (const monitor of this.#monitors) monitor.observe({ at: this.now, ...event } as TraceEvent);
    return this;
  }

  at(time: Millis): this {
    for (;;) {
      const next = this.#timers.toSorted((a, b) => a.at - b.at)[0];
      if (!next || next.at > time) break;
      this.#timers = this.#timers.filter((one) => one !== next);
      this.now = Math.max(this.now, next.at);
      next.check();
    }
    this.now = time;
    return this;
  }

  wait(duration: Millis): this {
    return this.at(this.now + duration);
  }

  /** Tells the monitors that the run has ended. */
  protected finish(): void {
    for (const monitor of this.#monitors) monitor.finish?.();
  }

  // ---- The world ----

  life(node: NodeId): number {
    return this.#lives.get(node) ?? 0;
  }

  start(node: NodeId): this {
    this.#lives.set(node, this.life(node) + 1);
    return this.emit({ type: 'start', node, life: this.life(node) });
  }

  crash(node: NodeId): this {
    return this.emit({ type: 'crash', node, life: this.life(node) });
  }

  begin(fault: FaultKind): this {
    this.#faultsInForce.push(fault);
    const nodes = affectedNodes(fault);
    return this.emit({
      type: 'fault',
      id: `f${this.next()}`,
      kind: fault.kind,
      text: '',
      phase: 'begin',
      nodes,
    });
  }

  calm(): this {
    return this.emit({ type: 'calm' });
  }

  probe(node: NodeId, name: string, data: Plain): this {
    return this.emit({ type: 'probe', node, life: this.life(node), name, data });
  }

  /** `forged` marks a message that the scenario injected or a puppet sent. */
  protected emitSend(from: NodeId, to: NodeId, message: Plain, forged: boolean): SentDatagram {
    const { value, bytes } = pack(message, 'message');
    const id = this.next();
    const event = { node: from, life: this.life(from), to, id, number: id, message: value, bytes };
    this.emit({ type: 'send', ...event, ...(forged && { forged: true as const }) });
    return { id, from, to, message: value };
  }

  /** Returns the delivery's ID. */
  protected emitDelivery({ id, from, to, message }: SentDatagram, late = false): number {
    const delivery = this.next();
    const event = { node: to, life: this.life(to), from, id, copy: 0, delivery, message };
    this.emit({ type: 'deliver', ...event, ...(late && { late: true as const }) });
    return delivery;
  }

  /** Emits a `save` event, followed by its `durable` event 1 ms later. */
  save(node: NodeId, cells: { readonly [cell: string]: Plain }): this {
    const event = { node, life: this.life(node), save: 0, cells };
    this.emit({ type: 'save', ...event, bytes: 0 });
    this.now += 1;
    return this.emit({ type: 'durable', ...event });
  }
}

/** An RPC request or reply that has been sent. */
export type SentMessage = SentDatagram & { readonly method: string; readonly call: number };
export type ArrivedRequest = SentMessage & { readonly delivery: number };

export class HandWrittenRpcRun extends HandWrittenRun {
  deliver(sent: SentMessage, late = false): ArrivedRequest {
    return { ...sent, delivery: this.emitDelivery(sent, late) };
  }

  reply(request: ArrivedRequest, reply: unknown, forged = false): SentMessage {
    const { from, to, method, call, delivery } = request;
    const message = { kind: 'rpc-reply', method, call, delivery, reply } as Plain;
    return { ...this.emitSend(to, from, message, forged), method, call };
  }

  /** Delivers a request and then its reply. */
  exchange(sent: SentMessage, reply: unknown): this {
    this.deliver(this.reply(this.deliver(sent), reply));
    return this;
  }
}
