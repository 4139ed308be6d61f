import type { BootRealNode, NodeApi, RealLifeHandle } from '../world/boot.ts';
import { toBug } from '../world/bug.ts';
import { createEnv, type EnvHost, type Receiver } from '../world/create-env.ts';
import type { PackedCells } from '../world/env-arguments.ts';
import type { Env, Millis, NodeId, Plain } from '../env.ts';
import { OpenCalls } from '../world/open-calls.ts';
import { copyParsed, copyPlain, type PackedValue } from '../data/plain.ts';
import type { Bug, MessageId, TraceEvent } from '../world/trace.ts';
import { whenSettled } from '../world/untrusted-promise.ts';
import type { Gate } from './gate.ts';
import type { Journal } from './journal.ts';
import { IdAllocator } from './run-numbers.ts';
import type { TcpNetwork } from './tcp.ts';
import { readSharedClock, type Timers } from './timers.ts';
import { toTraceLine, type TraceWriter } from './trace-writer.ts';

type Dependencies = {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly gate: Gate; // Holds back side effects until earlier saves are durable.
  readonly journal: Journal; // The node's on-disk log of saves.
  readonly network: TcpNetwork;
  readonly timers: Timers;
  readonly trace: TraceWriter;
  readonly clockOffset: Millis;
  readonly onEvent: (event: TraceEvent) => void;
  readonly onBug: (where: string, bug: Bug) => void; // A `Bug` is an uncaught error.
};

/** An `Omit` that distributes over the union. */
type Without<E, K extends string> = E extends TraceEvent ? Omit<E, K> : never;
type UntimedEvent = Without<TraceEvent, 'at'>;

/** One *life* (incarnation) of a node as a real process. Provides its `Env`. */
export class ProcessLife {
  readonly #deps: Dependencies;
  readonly #ids: IdAllocator;
  readonly #receivers: Receiver[] = [];
  readonly #openCalls = new OpenCalls();
  readonly #sentCounts = new Map<NodeId, number>();
  #delivery = 0;
  #isAlive = true;
  #api: NodeApi = {};

  constructor(deps: Dependencies) {
    this.#deps = deps;
    this.#ids = new IdAllocator(deps.nodes, deps.id, deps.journal.life);
  }

  get #identity(): { readonly node: NodeId; readonly life: number } {
    return { node: this.#deps.id, life: this.#deps.journal.life };
  }

  start(boot: BootRealNode): void {
    const { id: node, journal, trace } = this.#deps;
    trace.write({ type: 'disk', node, saves: journal.saves });
    this.#emit({ type: 'start', ...this.#identity });
    this.runGuarded('start', () => {
      this.#api = boot(this.#createEnv(), this.#createHandle());
    });
  }

  end(): void {
    this.#isAlive = false;
    this.#deps.gate.close();
  }

  #readTraceClock(): Millis {
    return Math.round((readSharedClock() + this.#deps.clockOffset) * 1000) / 1000;
  }

  #emit(event: UntimedEvent): void {
    const stamped = { at: this.#readTraceClock(), ...event } as TraceEvent;
    this.#deps.trace.write(toTraceLine(stamped));
    this.#deps.onEvent(stamped);
  }

  /** Performs a side effect once all earlier saves are durable. */
  #performEffect(perform: () => void): void {
    if (this.#isAlive) this.#deps.gate.runWhenDurable(this.#deps.journal.saves, perform);
  }

  /**
   * Traces an event that other nodes can't see. If the gate delays it, it is also logged now as a
   * `held` line, so that `readTrace` can recover the event if the process is killed.
   */
  #recordInternal(event: UntimedEvent): void {
    const { gate, journal, trace } = this.#deps;
    if (!this.#isAlive) return;
    const { saves } = journal;
    if (gate.mustWait(saves)) {
      const held = { at: this.#readTraceClock(), ...event } as TraceEvent;
      trace.write({ type: 'held', saves, event: held });
    }
    this.#performEffect(() => this.#emit(event));
  }

  #send(to: NodeId, { value: message, bytes }: PackedValue): void {
    const { id: from, network, trace } = this.#deps;
    this.#performEffect(() => {
      const id = this.#ids.next();
      const number = this.#sentCounts.get(to) ?? 0;
      this.#sentCounts.set(to, number + 1);
      this.#emit({ type: 'send', ...this.#identity, to, id, number, message, bytes });
      trace.runAfterFlush(() => {
        if (to === from) return void setImmediate(() => this.receive(from, id, message));
        const why = network.send(to, id, message);
        if (why) this.#emit({ type: 'drop', id, from, to, why });
      });
    });
  }

  #save(entries: PackedCells): void {
    const { gate, journal, trace } = this.#deps;
    if (!this.#isAlive) return;
    const saveIndex = journal.saves;
    const changes = journal.save(entries);
    const fields = { ...this.#identity, save: saveIndex };
    trace.write({ type: 'staged', at: this.#readTraceClock(), ...fields, changes });
    const cells = Object.freeze(
      Object.fromEntries(entries.map(([cell, packed]) => [cell, packed?.value ?? null])),
    );
    const bytes = entries.reduce((sum, [, packed]) => sum + (packed?.bytes ?? 0), 0);
    gate.traceWhenDurable(saveIndex, () => this.#emit({ type: 'save', ...fields, cells, bytes }));
    gate.traceWhenDurable(saveIndex + 1, () => this.#emit({ type: 'durable', ...fields, cells }));
  }

  /** Traces the program's own output, such as a call to `env.trace`. */
  #traceOutput(text: string, details?: Plain): void {
    const event = { type: 'say' as const, ...this.#identity, text };
    this.#performEffect(() => this.#emit(details === undefined ? event : { ...event, details }));
  }

  receive(from: NodeId, id: MessageId, received: Plain): void {
    if (!this.#isAlive) return;
    const message = copyParsed(received);
    if (this.#receivers.length === 0) {
      const drop = { type: 'drop' as const, id, from, to: this.#deps.id };
      return this.#performEffect(() => this.#emit({ ...drop, why: 'no-receiver' }));
    }
    this.#delivery = this.#ids.next();
    const lateFlag = this.#openCalls.isLate(message, this) ? { late: true as const } : {};
    const delivery = this.#delivery;
    const details = { from, id, copy: 0, delivery, message, ...lateFlag };
    this.#recordInternal({ type: 'deliver', ...this.#identity, ...details });
    for (const receiver of this.#receivers)
      this.runGuarded('receiver', () => receiver(message, from));
  }

  /**
   * Calls a method on the object that the node's `start` returned. Resolves once the saves that
   * precede the result are durable, or never if the node crashes first.
   */
  invoke(method: string, args: readonly Plain[]): Promise<Plain> {
    const call = this.#ids.next();
    return new Promise((resolve) => {
      const settle = (result: unknown): void => {
        const value = copyPlain(result === undefined ? null : result, `${method}.result`);
        this.#performEffect(() => {
          this.#emit({ type: 'return', ...this.#identity, call, method, value });
          this.#deps.trace.runAfterFlush(() => resolve(value));
        });
      };
      this.#recordInternal({ type: 'invoke', ...this.#identity, call, method, args });
      this.runGuarded(method, () => {
        const handler = this.#api[method];
        if (typeof handler !== 'function')
          throw new TypeError(`the object returned by start has no method ${method}`);
        const result: unknown = (handler as (...all: unknown[]) => unknown)(...args);
        return result instanceof Promise ? whenSettled(result, settle) : settle(result);
      });
    });
  }

  /** Runs the program's code. An exception or a rejected promise stops the node. */
  runGuarded(where: string, body: () => unknown): void {
    if (!this.#isAlive) return;
    try {
      const result = body();
      if (result instanceof Promise)
        whenSettled(result, () => {}).catch((error: unknown) => this.reportBug(where, error));
    } catch (error) {
      this.reportBug(where, error);
    }
  }

  reportBug(where: string, thrown: unknown): void {
    if (!this.#isAlive) return;
    this.end();
    const error = toBug(thrown);
    this.#emit({ type: 'bug', ...this.#identity, where, error });
    this.#deps.onBug(where, error);
  }

  #createHandle(): RealLifeHandle {
    return Object.freeze({
      ...this.#identity,
      probe: (name: string, data: unknown) => {
        const copy = copyPlain(data, name);
        this.#recordInternal({ type: 'probe', ...this.#identity, name, data: copy });
      },
      print: (text: string) => this.#traceOutput(text),
      effect: (act: () => void) => this.#performEffect(() => this.#deps.trace.runAfterFlush(act)),
    });
  }

  #createEnv(): Env<never, never> {
    const { id, timers, journal } = this.#deps;
    const host: EnvHost = {
      id,
      now: () => timers.now(),
      random: Math.random,
      schedule: (ms, act) => timers.schedule(ms, act),
      // Real computation already takes time, so `work` only yields to the event loop.
      work: (_ms, step) => timers.schedule(0, step),
      runGuarded: (where, body) => this.runGuarded(where, body),
      send: (to, packed) => this.#send(to, packed),
      addReceiver: (receiver) => void this.#receivers.push(receiver),
      say: (text, details) => this.#traceOutput(text, details),
      load: (cell) => (Object.hasOwn(journal.cells, cell) ? journal.cells[cell] : undefined),
      save: (cells) => this.#save(cells),
      nextCallNumber: () => this.#ids.next(),
      onCallOpened: (call) => this.#openCalls.open(call, this),
      onCallClosed: (call) => this.#openCalls.close(call),
      deliveryNumber: () => this.#delivery,
    };
    return createEnv(host);
  }
}
