/** Runs hosts as web workers. This is the browser counterpart of `host-process.ts`. */
import { restoreRepeatedCells } from '../../../../engine/protocol/shared-cells.ts';
import type { Host, HostSource } from '../../../../engine/parent/pool/host-pool.ts';
import type { ExceededLimit, HostMessage, Task } from '../../../../engine/protocol/messages.ts';
import { STALLED, type TaskOutcome } from '../../../../engine/protocol/task-outcome.ts';
import { toV8Stack } from '../../../../engine/host/probes/to-v8-stack.ts';
import { PrintLog } from '../../../../engine/protocol/print-log.ts';
import type { EventSample } from '../../../../kit/lab-kit.ts';
import { IS_WEBKIT } from './browser-engine.ts';
import { MAX_GROWTH, type FromHost, type ToHost } from './host-messages.ts';
import { instrumentProgram } from './instrument-program.ts';
import { ProcessorClock } from './processor-clock.ts';
import { TaskWatchdog } from './task-watchdog.ts';

/** The worker name that tells the shared script to act as a host. */
export const HOST_NAME = 'host';

const CHECK_INTERVAL_MS = 200;
/** The length of one CPU measurement. Keep it short, since it blocks the grader's event loop. */
const MEASURE_MS = 50;
/**
 * The cache of instrumented programs is cleared once it holds more than this many. One grading run
 * can need several: a bundle for each set of dependencies, plus versions of those bundles with loop
 * guards.
 */
const MAX_MARKED_PROGRAMS = 8;

const NOWHERE = { node: '', events: 0, at: 0, limit: 0, stack: '' };

const parseAnswer = (json: string): HostMessage =>
  (/@(submission\.js|blob:)/.test(json)
    ? JSON.parse(json, (key, value: unknown) =>
        key === 'stack' && typeof value === 'string' ? toV8Stack(value) : value,
      )
    : JSON.parse(json)) as HostMessage;

type Outcome = TaskOutcome<Task> | { kind: 'ready' };

class WorkerHost implements Host {
  hasEnded = false;
  taskCount = 0;
  onProgress: Host['onProgress'] = () => {};
  /** Set only while a task is running. */
  watchdog: TaskWatchdog | undefined;
  readonly #worker: Worker;
  readonly #mark: (code: string) => string;
  #loaded: string | undefined;
  #sample: EventSample | undefined;
  readonly #prints = new PrintLog();
  #stopsAtStall = false;
  #resolve: ((outcome: Outcome) => void) | undefined;

  constructor(url: string, mark: (code: string) => string) {
    this.#mark = mark;
    this.#worker = new Worker(url, { name: HOST_NAME });
    this.#worker.onmessage = ({ data }: MessageEvent<FromHost>) => this.#handleMessage(data);
    this.#worker.onerror = (error) => {
      error.preventDefault();
      this.end(`the host failed: ${error.message ?? 'it did not start'}`);
    };
  }

  start(): Promise<Outcome> {
    return new Promise((resolve) => (this.#resolve = resolve));
  }

  run(code: string, task: Task): Promise<TaskOutcome<Task>> {
    this.taskCount++;
    this.#stopsAtStall = task.type === 'run' && task.stopsAtStall === true;
    const message: ToHost = code === this.#loaded ? { task } : { task, code: this.#mark(code) };
    this.#loaded = code;
    return new Promise((resolve) => {
      this.#resolve = resolve as (outcome: Outcome) => void;
      if (this.hasEnded) return this.end();
      this.watchdog = new TaskWatchdog(task, performance.now());
      this.#worker.postMessage(message);
    });
  }

  #handleMessage(message: FromHost): void {
    if (message.type === 'answer')
      return this.#handleAnswer(restoreRepeatedCells(parseAnswer(message.json)));
    if (message.type === 'beat') return this.watchdog?.noteBeat(message.place, performance.now());
    const stack = toV8Stack(message.stack);
    if (message.type === 'sample') return this.watchdog?.noteSample(message.place, stack);
    this.#stop({ kind: 'growing', ...message.place, limit: MAX_GROWTH, stack });
  }

  #handleAnswer(answer: HostMessage): void {
    if (answer.type === 'print') return this.#prints.add(answer.print);
    this.#sample = answer.type === 'sample' ? answer.sample : undefined;
    if (answer.type === 'sample') return;
    if (answer.type === 'progress') {
      if (this.watchdog) this.watchdog.done = answer.done;
      this.onProgress(answer.scenario, answer.done);
    } else if (answer.type === 'loaded') {
      this.#loaded = undefined;
      this.#settle({ kind: 'refused', error: answer.error ?? '' });
    } else if (answer.type === 'ready') this.#settle({ kind: 'ready' });
    else if (answer.type === 'result') this.#settle({ kind: 'result', result: answer.result });
    else if (answer.type === 'looping')
      this.#settle({ ...this.#toHang(answer.alarm), isAtLoop: true });
    else if (answer.type === 'too-long') this.#stop({ kind: 'too-long', ...NOWHERE });
    else if (answer.type === 'broken') this.#settle({ kind: 'broken', error: answer.error });
  }

  addProcessorTime(ms: number): void {
    const exceeded = this.watchdog?.addProcessorTime(ms, performance.now());
    if (exceeded) this.#stop(exceeded);
    else if (this.watchdog?.isStalled && this.#stopsAtStall) this.#settle(STALLED);
  }

  #settle(outcome: Outcome): void {
    const resolve = this.#resolve;
    this.#resolve = this.watchdog = undefined;
    const prints = this.#prints.take();
    resolve?.(outcome.kind === 'hung' ? { ...outcome, prints } : outcome);
  }

  #toHang(exceeded: ExceededLimit): Extract<Outcome, { kind: 'hung' }> {
    return { kind: 'hung', exceeded, done: this.watchdog?.done ?? 0, sample: this.#sample };
  }

  /** Reports that the program exceeded a limit, and terminates the worker. */
  #stop(exceeded: ExceededLimit): void {
    this.#settle(this.#toHang(exceeded));
    this.end();
  }

  end(why = 'the host has exited'): void {
    this.hasEnded = true;
    this.#worker.terminate();
    this.#settle({ kind: 'broken', error: why, interruptedBy: 'host' });
  }
}

/** Creates host workers from a script's source, and enforces their time limits. */
export class WorkerHosts implements HostSource {
  /** Called repeatedly while a node is stalled on one event. */
  onStall = (_node: string, _stack: string): void => {};
  readonly #url: string;
  readonly #hosts = new Set<WorkerHost>();
  readonly #clock = new ProcessorClock();
  readonly #marked = new Map<string, string>();

  constructor(script: string) {
    this.#url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    this.#watch();
  }

  createHost(): Promise<Host | TaskOutcome<Task>> {
    try {
      const host = new WorkerHost(this.#url, (code) => this.#mark(code));
      this.#hosts.add(host);
      return Promise.resolve(host);
    } catch (error) {
      const why = `could not start a host: ${String(error)}`;
      return Promise.resolve({ kind: 'broken', error: why, interruptedBy: 'host' });
    }
  }

  #mark(code: string): string {
    if (this.#marked.size > MAX_MARKED_PROGRAMS) this.#marked.clear();
    const marked = this.#marked.get(code) ?? instrumentProgram(code, IS_WEBKIT);
    this.#marked.set(code, marked);
    return marked;
  }

  #watch(): void {
    for (const host of this.#hosts) if (host.hasEnded) this.#hosts.delete(host);
    const suspects = [...this.#hosts].filter((host) => host.watchdog?.isSuspect(performance.now()));
    const ms = suspects.length > 0 ? this.#clock.measure(MEASURE_MS) : 0;
    for (const host of suspects) host.addProcessorTime(ms);
    for (const { node, stack } of suspects.flatMap((host) => host.watchdog?.stall ?? []))
      this.onStall(node, stack);
    setTimeout(() => this.#watch(), suspects.length > 0 ? 0 : CHECK_INTERVAL_MS);
  }
}
