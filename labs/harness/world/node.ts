import type { BootNode, LifeHandle, NodeApi } from './boot.ts';
import { Clock } from './clock.ts';
import { createEnv, type Receiver } from './create-env.ts';
import type { Env, Millis, NodeId, Plain } from '../env.ts';
import { whenSettled } from './untrusted-promise.ts';
import { Processor } from './processor.ts';
import { copyPlain } from '../data/plain.ts';
import type { PackedCells } from './env-arguments.ts';
import { RandomStream } from '../data/random.ts';
import { shareParts } from '../data/share-parts.ts';
import { writtenBytes } from '../data/written-bytes.ts';
import type { WorldCore } from './world-core.ts';
import type { Network } from './network.ts';

const MICROS_PER_MS = 1000;

/** The state of a simulated node that outlasts crashes, including its disk. */
export class Node {
  readonly id: NodeId;
  readonly index: number;
  readonly boot: BootNode;
  /** The durable *cells* (keys on disk), which would survive a crash right now. */
  cells: { [cell: string]: Plain } = {};
  lifeCount = 0;
  life: Life | undefined;
  /** Whether the node should restart when its last crash fault ends. */
  shouldRun = false;
  /** The number of active crash faults and pause faults. */
  crashFaults = 0;
  pauseFaults = 0;
  /** One multiplier for each active fault that slows the disk or CPU, or skews the clock. */
  diskSlowdowns: number[] = [];
  cpuSlowdowns: number[] = [];
  clockRates: number[] = [];
  /** Counts of timers, random numbers and saves. Each is the next index into one of `streams`. */
  timerCount = 0;
  drawCount = 0;
  saveCount = 0;
  /** Randomness for `env.random`, for ties between timers, and for torn (interrupted) saves. */
  readonly streams: { readonly [name in 'random' | 'tie' | 'torn']: RandomStream };

  constructor(world: WorldCore, id: NodeId, index: number, boot: BootNode) {
    this.id = id;
    this.index = index;
    this.boot = boot;
    const stream = (name: string) => new RandomStream(world.seed, name, id);
    this.streams = { random: stream('random'), tie: stream('timer-tie'), torn: stream('torn') };
  }
}

export const product = (factors: readonly number[]): number =>
  factors.reduce((total, factor) => total * factor, 1);

/**
 * Overlapping slowdowns use the largest factor. If they were multiplied, four of them could stretch
 * a 1 ms save to minutes, long after the faults had ended.
 */
const maxSlowdown = (slowdowns: readonly number[]): number => Math.max(1, ...slowdowns);

/** One incarnation of a node, from start to crash: its processor, its clock and its `Env`. */
export class Life {
  readonly number: number;
  readonly processor: Processor;
  readonly clock: Clock;
  readonly receivers: Receiver[] = [];
  api: NodeApi | undefined;
  readonly #world: WorldCore;
  readonly #network: Network;
  readonly #node: Node;
  /** The cells that `load` returns, including saves that aren't durable yet. */
  readonly #visibleCells: { [cell: string]: Plain };

  constructor(world: WorldCore, network: Network, node: Node) {
    this.#world = world;
    this.#network = network;
    this.#node = node;
    this.number = ++node.lifeCount;
    const running = { node, life: this };
    const enter = (): void => world.enterLife(running);
    const { kernel, watchdog } = world;
    this.processor = new Processor(kernel, node.pauseFaults > 0, enter, watchdog?.bindEffect);
    this.clock = new Clock(world.kernel.now, product(node.clockRates));
    this.#visibleCells = { ...node.cells };
  }

  /** Lets the course's code on this node print text and send *probes* (state for the grader). */
  get handle(): LifeHandle {
    const { id } = this.#node;
    return Object.freeze({
      node: id,
      life: this.number,
      probe: (name: string, data: unknown, when?: 'now') => {
        const copy = copyPlain(data, name);
        if (!this.processor.isAlive) return;
        const life = this.number;
        const emit = (): void => {
          const at = this.#world.now();
          this.#world.emit({ at, type: 'probe', node: id, life, name, data: copy });
        };
        if (when === 'now') this.#trackEffect(emit);
        else this.#performEffect(emit);
      },
      print: (text: string) => this.#print(text),
    });
  }

  /** Runs a side effect. If a stack overflow interrupts it, `unfinishedEffects` stays above 0. */
  #trackEffect(act: () => void): void {
    this.#world.unfinishedEffects++;
    act();
    this.#world.unfinishedEffects--;
  }

  /**
   * Ends the run because an `Env` call overflowed the stack and the program ignored the error. The
   * run can't continue, since the grader's checks may have seen only part of the effect.
   */
  reportStackOverflow(): void {
    const text = 'stack overflow during a call to env. Check for infinite recursion.';
    this.#world.unfinishedEffects = 0;
    this.#reportBug('its Env', new RangeError(text));
  }

  #performEffect(perform: () => void): void {
    this.#trackEffect(() => this.processor.whenIdle(perform));
  }

  /**
   * Traces a print at once, so that a crash or an exception can't lose it. A custom scenario or
   * rule may treat a print as the node's output, so those see it only after the earlier saves.
   */
  #print(text: string, details?: Plain): void {
    if (!this.processor.isAlive) return;
    const world = this.#world;
    const line = { type: 'say' as const, node: this.#node.id, life: this.number, text };
    const createEvent = () => ({
      ...line,
      at: world.now(),
      ...(details !== undefined && { details }),
    });
    const trace = (): void => world.trace(createEvent());
    this.#trackEffect(world.watchdog?.bindEffect?.(trace) ?? trace);
    this.#performEffect(() => world.emit(createEvent()));
  }

  /** Runs the program's code, and reports an exception or rejection as this node's bug. */
  runGuarded(where: string, body: () => unknown): void {
    // The decrement below is skipped only if reporting an error overflows the stack.
    this.#world.unfinishedEffects++;
    try {
      const result = body();
      if (result instanceof Promise)
        whenSettled(result, () => {}).catch((error: unknown) => this.#reportBug(where, error));
    } catch (error) {
      this.#reportBug(where, error);
    }
    this.#world.unfinishedEffects--;
  }

  #reportBug(where: string, error: unknown): void {
    this.#world.reportBug({ node: this.#node, life: this }, where, error);
  }

  #schedule(ms: Millis, act: () => void): void {
    const node = this.#node;
    const timerIndex = node.timerCount++;
    // A positive sleep takes at least 1 µs, so a loop that sleeps until a deadline terminates.
    const minimum = ms > 0 ? 1 : 0;
    const rounded = Math.max(minimum, Math.round(this.clock.virtualDuration(ms * MICROS_PER_MS)));
    const duration = Math.min(rounded, Number.MAX_SAFE_INTEGER / 4);
    this.#world.digest.add(duration ^ (node.index << 20) ^ 1); // Updates the hash of the run.
    const tieBreak = this.#world.hasRandomOrder ? node.streams.tie.uint32(timerIndex) : 0;
    const { processor, clock } = this;
    this.#trackEffect(() => processor.schedule(processor.idleAt + duration, tieBreak, act, clock));
  }

  #work(ms: Millis, step: () => void): void {
    const duration = Math.round(ms * MICROS_PER_MS * maxSlowdown(this.#node.cpuSlowdowns));
    this.#trackEffect(() => this.processor.work(duration, step));
  }

  /**
   * A real node would wait for each save, but here it runs ahead, and its saves are queued. Without
   * sharing, a node that saves its whole state many times in one event would fill the memory with
   * our copies.
   */
  #shareWithQueuedSaves(cells: PackedCells): PackedCells {
    if (this.processor.busyUntil <= this.#world.kernel.now) return cells;
    return cells.map(([cell, packed]) => [
      cell,
      packed && shareParts(this.#visibleCells[cell], packed),
    ]);
  }

  #save(requested: PackedCells): void {
    const entries = this.#shareWithQueuedSaves(requested);
    const node = this.#node;
    const world = this.#world;
    const savedCells: { [cell: string]: Plain } = {};
    let [bytes, bytesWritten] = [0, 0];
    for (const [cell, packed] of entries) {
      savedCells[cell] = packed?.value ?? null;
      bytes += packed?.bytes ?? 0;
      bytesWritten += packed ? writtenBytes(this.#visibleCells[cell], packed) : 0;
      world.digest.add((packed?.hash ?? 9) ^ node.index);
      if (packed) this.#visibleCells[cell] = packed.value;
      else delete this.#visibleCells[cell];
    }
    const { id } = node;
    const life = this.number;
    const save = node.saveCount++;
    const cells = Object.freeze(savedCells);
    const commit = (): void => {
      for (const [cell, packed] of entries) {
        if (packed) node.cells[cell] = packed.value;
        else delete node.cells[cell];
      }
    };
    // Emit the event when the disk starts this save, after the node's earlier work.
    this.processor.whenIdle(() =>
      world.emit({ at: world.now(), type: 'save', node: id, life, save, cells, bytes }),
    );
    const { latency, bandwidth } = world.disk;
    const normalDuration = latency * MICROS_PER_MS + (bytesWritten / bandwidth) * 1e6;
    this.processor.save(
      Math.round(normalDuration * maxSlowdown(node.diskSlowdowns)),
      () => {
        commit();
        world.emit({ at: world.now(), type: 'durable', node: id, life, save, cells });
      },
      () => {
        const kept = node.streams.torn.uniform(save) < 0.5;
        if (kept) commit();
        world.emit({ at: world.now(), type: 'torn', node: id, life, save, cells, kept });
      },
    );
  }

  #random(): number {
    const node = this.#node;
    this.#world.digest.add(node.index ^ 0x5bd1);
    return node.streams.random.uniform(node.drawCount++);
  }

  createEnv(): Env<never, never> {
    const world = this.#world;
    const { id } = this.#node;
    return createEnv({
      id,
      now: (): Millis => Math.round(this.clock.read(this.processor.idleAt)) / MICROS_PER_MS,
      random: () => this.#random(),
      schedule: (ms, act) => this.#schedule(ms, act),
      onSleep: (ms) => world.onSleep?.(id, ms),
      onWake: (ms) => world.noteWakeUp(ms),
      work: (ms, step) => this.#work(ms, step),
      runGuarded: (where, body) => this.runGuarded(where, body),
      send: (to, packed) =>
        this.#performEffect(() => this.#network.send(id, this.number, to, packed)),
      addReceiver: (receiver) => void this.receivers.push(receiver),
      say: (text, details) => this.#print(text, details),
      load: (cell) =>
        Object.hasOwn(this.#visibleCells, cell) ? this.#visibleCells[cell] : undefined,
      save: (cells) => this.#trackEffect(() => this.#save(cells)),
      nextCallNumber: () => world.callCount++,
      onCallOpened: (call) => world.openCalls.open(call, this),
      onCallClosed: (call) => {
        world.openCalls.close(call);
        world.watchdog?.closeCall?.(call);
      },
      deliveryNumber: () => world.deliveryCount - 1,
    });
  }
}
