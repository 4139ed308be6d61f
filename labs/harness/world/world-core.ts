import { toBug } from './bug.ts';
import type { Millis, NodeId } from '../env.ts';
import { Kernel } from './kernel.ts';
import { OpenCalls } from './open-calls.ts';
import { drawUniform } from '../data/random.ts';
import type { ScriptAction } from '../replay/script.ts';
import { RunDigest, type TraceEvent } from './trace.ts';
import type { DiskDials, WorldOptions } from './world-options.ts';

const MICROS_PER_MS = 1000;

/** Identifies the node, and its incarnation, whose code is running. */
export type RunningLife = {
  readonly node: { readonly id: NodeId; readonly index: number };
  readonly life: { readonly number: number; reportStackOverflow(): void };
};

/** Hooks for recording a run's events and the scenario's actions. */
export type RunRecorder = {
  beforeEvent(event: TraceEvent): void;
  afterEvent(event: TraceEvent): void;
  recordAction(action: ScriptAction): void;
};

/** The state that all parts of the simulator share: time, trace observers and counters. */
export class WorldCore {
  readonly seed: string;
  readonly kernel = new Kernel();
  readonly digest = new RunDigest();
  readonly disk: DiskDials;
  /** Whether simultaneous events run in random order rather than as scheduled. */
  readonly hasRandomOrder: boolean;
  readonly limits: { readonly time: Millis; events: number };
  readonly openCalls = new OpenCalls();
  deliveryCount = 0;
  callCount = 0;
  /** Counts side effects in progress. Only a stack overflow leaves this above 0 after an event. */
  unfinishedEffects = 0;
  /** The node whose code is running, to which unhandled rejections are attributed. */
  currentLife: RunningLife | undefined;
  /** The event that is being passed to observers. */
  currentEvent: TraceEvent | undefined;
  /** Set while the run is being recorded. */
  recorder: RunRecorder | undefined;
  readonly onSleep: WorldOptions['onSleep'];
  readonly watchdog: WorldOptions['watchdog'];
  readonly #isExemptSleep: WorldOptions['isExemptSleep'];
  /** Tracers only record the run, whereas observers may act on it. */
  readonly #tracers: ((event: TraceEvent) => void)[];
  readonly #observers: ((event: TraceEvent) => void)[] = [];

  constructor(options: WorldOptions) {
    const { seed, disk, watchdog, observers = [], limits, order } = options;
    this.seed = seed;
    this.onSleep = options.onSleep;
    this.#isExemptSleep = options.isExemptSleep;
    this.disk = { latency: 1, bandwidth: 200e6, ...disk };
    this.watchdog = watchdog;
    watchdog?.runBegins();
    this.#tracers = [...observers];
    this.limits = { time: limits?.time ?? 24 * 3_600_000, events: limits?.events ?? 2_000_000 };
    // Simultaneous events run in scheduling order for a third of seeds, and randomly otherwise.
    this.hasRandomOrder = order ? order === 'drawn' : drawUniform(seed, 'order', '', 0) >= 1 / 3;
  }

  /** Called when a node wakes up from a sleep of `ms`. */
  noteWakeUp(ms: Millis): void {
    if (this.#isExemptSleep?.(ms)) this.kernel.exemptEventCount++;
  }

  /** The current virtual time in ms. */
  now(): Millis {
    return this.kernel.now / MICROS_PER_MS;
  }

  emit(event: TraceEvent): void {
    const outer = this.currentEvent;
    this.currentEvent = event;
    this.recorder?.beforeEvent(event);
    if (event.type !== 'say') this.trace(event); // A print was traced when the node made it.
    for (const observer of this.#observers) observer(event);
    this.recorder?.afterEvent(event);
    this.currentEvent = outer;
  }

  /** Adds an event to the trace without showing it to the scenario or the rules. */
  trace(event: TraceEvent): void {
    for (const tracer of this.#tracers) tracer(event);
  }

  protected addTracer(tracer: (event: TraceEvent) => void): void {
    this.#tracers.push(tracer);
  }

  observe(observer: (event: TraceEvent) => void): void {
    this.#observers.push(observer);
  }

  enterLife(running: RunningLife): void {
    this.currentLife = running;
    this.watchdog?.enterNode(running.node.index, this.now());
  }

  reportBug({ node, life }: RunningLife, where: string, error: unknown): void {
    const who = { node: node.id, life: life.number };
    this.emit({ at: this.now(), type: 'bug', ...who, where, error: toBug(error) });
    this.kernel.stop();
  }
}
