import type { EventOf, Millis, NodeId, Plain, World } from '#harness';
import type { Application } from '../../../../labs/lab2-mapreduce/node.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { Story } from '../../../kit/story.ts';
import { createMapReduceBoot, type NodeOptions } from './boot.ts';
import { FILE_STORE, parseWrite, type OutputChange, type WritePart } from './file-store.ts';
import type { InputTexts } from './sequential.ts';
import { varyJob } from './setup.ts';
import type { SimulatedAppName } from './simulated-apps.ts';
import { drawText } from './texts.ts';

export const COORDINATOR: NodeId = 'coordinator';

export type JobSetup = {
  /**
   * The application, such as 'wordCount' (which lowercases words), 'invertedIndex' or 'sort'. See
   * apps.ts.
   */
  readonly app?: SimulatedAppName;
  /** The approximate length of each input file, in characters. The files contain random words. */
  readonly lengths?: readonly number[];
  /** The contents of the input files, by name. Overrides `lengths`. */
  readonly inputs?: InputTexts;
  readonly reducers?: number;
  readonly workers?: number;
};

/** A map task that a worker has begun. */
export type MapRun = { readonly node: NodeId; readonly input: string; isEnded: boolean };

/** The scenario API for Lab 2: one job, a coordinator, workers and a reliable file system. */
export class MapReduceStory extends Story {
  readonly #program: NodeProgram;
  readonly #outputs = new Map<string, string>();
  /** The workers' IDs: w1, w2, and so on. */
  workers: readonly NodeId[] = [];
  /** Whether the coordinator has reported the job as done. */
  isDone = false;
  /** @internal Like `isDone`, but reset to false when the coordinator crashes. */
  isDoneSinceRestart = false;
  /** @internal The scenario that is running. */
  scenario: Scenario | undefined;
  /** Every map attempt so far. A correct program may run a task twice, even without faults. */
  readonly mapRuns: MapRun[] = [];
  /** Cached, because a scenario that waits for map tasks reads it after every event. */
  #mappedInputs: ReadonlySet<string> | undefined;

  constructor(world: World, witnesses: Readonly<Record<string, string>>, program: NodeProgram) {
    super(world, witnesses);
    this.#program = program;
    this.on('start', ({ node }) => {
      if (node === COORDINATOR) void this.#awaitJob();
    });
    this.on('crash', ({ node }) => void (this.isDoneSinceRestart &&= node !== COORDINATOR));
    this.onOutputChange(({ name, text }) => this.#outputs.set(name, text));
    this.onProbe('map', ({ node, data }) => {
      const { input } = data as { readonly input: string };
      this.mapRuns.push({ node, input, isEnded: false });
    });
    this.onProbe('mapped', ({ node, data }) => {
      const { input } = data as { readonly input: string };
      const run = this.mapRuns.findLast((one) => one.node === node && one.input === input);
      if (run) run.isEnded = true;
      this.#mappedInputs = undefined;
    });
  }

  /**
   * Waits for the coordinator to report that the job is done. Runs again after each restart,
   * because a crash loses the pending `finished` call.
   */
  async #awaitJob(): Promise<void> {
    await this.world.invoke(COORDINATOR, 'finished' satisfies keyof Application);
    this.isDone = true;
    this.isDoneSinceRestart = true;
  }

  /**
   * Starts the nodes `files`, `coordinator`, `w1`, `w2`, and so on. Give `inputs` or `lengths`. The
   * defaults are 'wordCount', one worker and two reducers (one to three with `variesSetup`).
   */
  startJob(job: JobSetup): void {
    const defaultReducers = varyJob(this, this.scenario);
    const { app = 'wordCount', reducers = defaultReducers, workers = 1, ...texts } = job;
    const files = texts.inputs ?? this.#drawInputs(texts.lengths ?? []);
    const inputs = Object.keys(files);
    this.workers = Array.from({ length: workers }, (_, i) => `w${i + 1}`);
    this.#startNode(FILE_STORE, {
      role: 'files',
      app,
      inputs: files,
      reducers,
    });
    for (const worker of this.workers)
      this.#startNode(worker, { role: 'worker', app, inputs, reducers, coordinator: COORDINATOR });
    this.#startNode(COORDINATOR, { role: 'coordinator', inputs, reducers, workers: this.workers });
  }

  #drawInputs(lengths: readonly number[]): InputTexts {
    const texts = lengths.map((length, i) => [`file-${i}`, drawText(this.dice, length)]);
    return Object.fromEntries(texts) as InputTexts;
  }

  #startNode(id: NodeId, options: NodeOptions): void {
    const role = options as unknown as Plain;
    this.world.addNode(id, createMapReduceBoot(this.#program, role), role);
    this.world.startNode(id);
  }

  /** Whether a worker has begun a map task that it hasn't finished. */
  isMapping(node: NodeId): boolean {
    return this.mapRuns.some((one) => one.node === node && !one.isEnded);
  }

  /** The input files whose map task has finished at least once. */
  get mappedInputs(): ReadonlySet<string> {
    this.#mappedInputs ??= new Set(
      this.mapRuns.filter(({ isEnded }) => isEnded).map(({ input }) => input),
    );
    return this.#mappedInputs;
  }

  /** The text of `out-0`, `out-1`, and so on. Each has sorted `key value` lines: `'x 2\ny 1\n'`. */
  outputs(): Record<string, string> {
    return Object.fromEntries(this.#outputs);
  }

  override describeProgress(): string {
    const { size } = this.mappedInputs;
    const tasks = size === 1 ? '1 map task was' : `${size} map tasks were`;
    return `${tasks} complete, and the job was ${this.isDone ? '' : 'not '}done`;
  }

  /** Waits for the job to finish. Returns false on timeout. */
  untilDone(within: Millis = 60_000): Promise<boolean> {
    return this.until(() => this.isDone, within);
  }

  /** Ends all faults and waits for the job to finish. Returns false if it doesn't. */
  finishJob(): Promise<boolean> {
    this.nemesis.endAllFaults();
    return this.untilDone(3_600_000);
  }

  /** Waits for a condition or the end of the job, and returns whether the condition holds. */
  async untilOrDone(ready: () => boolean, within: Millis = 60_000): Promise<boolean> {
    await this.until(() => this.isDone || ready(), within);
    return ready();
  }

  /** Waits for the first map task to begin. */
  untilBegun(): Promise<boolean> {
    return this.untilOrDone(() => this.mapRuns.length > 0);
  }

  /** Whether the first map task has begun and the job isn't done yet. */
  get isRunning(): boolean {
    return this.mapRuns.length > 0 && !this.isDone;
  }

  /** Observes the application: 'map' and 'mapped' mark the start and end of a map task. */
  onProbe(name: string, look: (event: EventOf<'probe'>) => void): void {
    this.on('probe', (event) => event.name === name && look(event));
  }

  /** Observes writes, each of which carries half a file. For whole files, use `outputs`. */
  onWrite(look: (part: WritePart, by: NodeId) => void): void {
    this.on('deliver', ({ message, from }) => {
      const part = parseWrite(message);
      return part && look(part, from);
    });
  }

  /** Observes every change to an output file. */
  onOutputChange(look: (change: OutputChange, at: Millis) => void): void {
    this.onProbe('output', ({ data, at }) => look(data as OutputChange, at));
  }
}
