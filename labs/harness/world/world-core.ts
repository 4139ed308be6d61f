import { toBug } from './bug.ts';
import type { Millis, NodeId } from '../env.ts';
import { Kernel } from './kernel.ts';
import { OpenCalls } from './open-calls.ts';
import { drawUniform } from '../data/random.ts';
import type { ScriptAction } from '../replay/script.ts';
import { RunDigest, type TraceEvent } from './trace.ts';
import type { DiskDials, WorldOptions } from './world-options.ts';

const MICROS_PER_MS = 1000;

/** A life whose code runs. */
export type RunningLife = {
  readonly node: { readonly id: NodeId; readonly index: number };
  readonly life: { readonly number: number; reportStackOverflow(): void };
};

/** Writes a run down: before and after each event, and what is done from outside. */
export type RunRecorder = {
  beforeEvent(event: TraceEvent): void;
  afterEvent(event: TraceEvent): void;
  recordAction(action: ScriptAction): void;
};

/** Time, the trace, and what is counted over a whole run: all that the parts of a world share. */
export class WorldCore {
  readonly seed: string;
  readonly kernel = new Kernel();
  readonly digest = new RunDigest();
  readonly disk: DiskDials;
  readonly hasRandomOrder: boolean;
  readonly limits: { readonly time: Millis; readonly events: number };
  readonly openCalls = new OpenCalls();
  deliveryCount = 0;
  callCount = 0;
  /** What nodes have begun to do to it, and not ended. Between two events, nothing. */
  unfinishedEffects = 0;
  /** The life whose code runs now, for blame. */
  currentLife: RunningLife | undefined;
  /** The event that observers are being told of now. */
  currentEvent: TraceEvent | undefined;
  /** Told what is done to this world from outside, where the run is recorded. */
  recorder: RunRecorder | undefined;
  readonly onSleep: WorldOptions['onSleep'];
  readonly watchdog: WorldOptions['watchdog'];
  readonly #observers: ((event: TraceEvent) => void)[];

  constructor({ seed, disk, watchdog, observers = [], limits, order, onSleep }: WorldOptions) {
    this.seed = seed;
    this.onSleep = onSleep;
    this.disk = { latency: 1, bandwidth: 200e6, ...disk };
    this.watchdog = watchdog;
    watchdog?.runBegins();
    this.#observers = [...observers];
    this.limits = { time: limits?.time ?? 24 * 3_600_000, events: limits?.events ?? 2_000_000 };
    // In a third of the seeds events of one instant run in order; otherwise their order is drawn.
    this.hasRandomOrder = order ? order === 'drawn' : drawUniform(seed, 'order', '', 0) >= 1 / 3;
  }

  /** Virtual time. */
  now(): Millis {
    return this.kernel.now / MICROS_PER_MS;
  }

  emit(event: TraceEvent): void {
    const outer = this.currentEvent;
    this.currentEvent = event;
    this.recorder?.beforeEvent(event);
    for (const observer of this.#observers) observer(event);
    this.recorder?.afterEvent(event);
    this.currentEvent = outer;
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
