import type { BootNode, LifeHandle, NodeApi } from './boot.ts';
import { Clock } from './clock.ts';
import { createEnv, type Receiver } from './create-env.ts';
import type { Env, Millis, NodeId, Plain } from '../env.ts';
import { whenSettled } from './untrusted-promise.ts';
import { Processor } from './processor.ts';
import { copyPlain } from '../data/plain.ts';
import type { PackedCells } from './env-arguments.ts';
import { RandomStream } from '../data/random.ts';
import { writtenBytes } from '../data/written-bytes.ts';
import type { WorldCore } from './world-core.ts';
import type { Network } from './network.ts';

const MICROS_PER_MS = 1000;

/** A node: its name, its disk, and the life that it leads now. */
export class Node {
  readonly id: NodeId;
  readonly index: number;
  readonly boot: BootNode;
  /** What would survive a crash at this instant. */
  cells: { [cell: string]: Plain } = {};
  lifeCount = 0;
  life: Life | undefined;
  /**
   * Whether the story wants it up: when the last fault that keeps it down ends, it starts again.
   */
  shouldRun = false;
  /** Faults that keep it down, or paused: each ends only its own. */
  crashFaults = 0;
  pauseFaults = 0;
  /** Factors by faults that are in force. */
  diskSlowdowns: number[] = [];
  cpuSlowdowns: number[] = [];
  clockRates: number[] = [];
  timerCount = 0;
  drawCount = 0;
  saveCount = 0;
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
  factors.reduce((all, one) => all * one, 1);

/**
 * Several faults may slow the same disk or processor. Only the strongest counts: multiplied, four
 * of them would make a save of 1 ms last for minutes, long after the last fault is over.
 */
const strongest = (slowdowns: readonly number[]): number => Math.max(1, ...slowdowns);

/** One life of a node: its processor, its clock, and the Env that its program sees. */
export class Life {
  readonly number: number;
  readonly processor: Processor;
  readonly clock: Clock;
  readonly receivers: Receiver[] = [];
  api: NodeApi | undefined;
  readonly #world: WorldCore;
  readonly #network: Network;
  readonly #node: Node;
  /** The cells as this life sees them: what it saved, durable or not yet. */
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
      print: (text: string) => this.#performEffect(() => this.#emitTrace(text)),
    });
  }

  /** Does something to the world: all of it, or the world knows that it broke off. */
  #trackEffect(act: () => void): void {
    this.#world.unfinishedEffects++;
    act();
    this.#world.unfinishedEffects--;
  }

  /**
   * This life asked something of its Env with so little stack left that it could not be done, and
   * took no notice. Monitors may have seen half of it: the run ends here.
   */
  reportStackOverflow(): void {
    const text =
      'there was too little stack left to do what was asked: does something call itself?';
    this.#world.unfinishedEffects = 0;
    this.#reportBug('its Env', new RangeError(text));
  }

  #performEffect(perform: () => void): void {
    this.#trackEffect(() => this.processor.whenIdle(perform));
  }

  #emitTrace(text: string, details?: Plain): void {
    const event = { type: 'say' as const, node: this.#node.id, life: this.number, text };
    const at = this.#world.now();
    this.#world.emit(details === undefined ? { ...event, at } : { ...event, at, details });
  }

  /** Runs foreign code; a throw, or a rejection of what it returns, is a bug of this node. */
  runGuarded(where: string, body: () => unknown): void {
    // Ends where it began, unless there is no stack left to write down what was thrown.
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
    const n = node.timerCount++;
    // However short, a sleep takes time: who sleeps what
    // is left until a moment comes past it in the end.
    const shortest = ms > 0 ? 1 : 0;
    const rounded = Math.max(shortest, Math.round(this.clock.virtualDuration(ms * MICROS_PER_MS)));
    const duration = Math.min(rounded, Number.MAX_SAFE_INTEGER / 4);
    this.#world.digest.add(duration ^ (node.index << 20) ^ 1);
    const tie = this.#world.hasRandomOrder ? node.streams.tie.uint32(n) : 0;
    const { processor, clock } = this;
    this.#trackEffect(() => processor.schedule(processor.idleAt + duration, tie, act, clock));
  }

  #work(ms: Millis, step: () => void): void {
    const duration = Math.round(ms * MICROS_PER_MS * strongest(this.#node.cpuSlowdowns));
    this.#trackEffect(() => this.processor.work(duration, step));
  }

  #save(entries: PackedCells): void {
    const node = this.#node;
    const world = this.#world;
    const after: { [cell: string]: Plain } = {};
    let [bytes, written] = [0, 0];
    for (const [cell, packed] of entries) {
      after[cell] = packed?.value ?? null;
      bytes += packed?.bytes ?? 0;
      written += packed ? writtenBytes(this.#visibleCells[cell], packed) : 0;
      world.digest.add((packed?.hash ?? 9) ^ node.index);
      if (packed) this.#visibleCells[cell] = packed.value;
      else delete this.#visibleCells[cell];
    }
    const { id } = node;
    const life = this.number;
    const save = node.saveCount++;
    const cells = Object.freeze(after);
    const commit = (): void => {
      for (const [cell, packed] of entries) {
        if (packed) node.cells[cell] = packed.value;
        else delete node.cells[cell];
      }
    };
    // Told when the disk begins with it: a save waits for what this life did before.
    this.processor.whenIdle(() =>
      world.emit({ at: world.now(), type: 'save', node: id, life, save, cells, bytes }),
    );
    const { latency, bandwidth } = world.disk;
    const duration =
      (latency * MICROS_PER_MS + (written / bandwidth) * 1e6) * strongest(node.diskSlowdowns);
    this.processor.save(
      Math.round(duration),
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
      work: (ms, step) => this.#work(ms, step),
      runGuarded: (where, body) => this.runGuarded(where, body),
      send: (to, packed) =>
        this.#performEffect(() => this.#network.send(id, this.number, to, packed)),
      addReceiver: (receiver) => void this.receivers.push(receiver),
      say: (text, details) => this.#performEffect(() => this.#emitTrace(text, details)),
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
