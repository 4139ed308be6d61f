/** Tracks the state that the rules share, and turns trace events into `RunWatcher` callbacks. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { FileName, Key } from '../../../../labs/lab2-mapreduce/types.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import { NodeFacts, WorldFacts } from '../../../kit/facts.ts';
import type { MonitorContext, RuleGroup } from '../../../kit/monitor.ts';
import { Watchers } from '../../../kit/watchers.ts';
import type { JobOptions } from '../story/boot.ts';
import { FILE_STORE, parseRename, parseWrite, type OutputChange } from '../story/file-store.ts';
import { JobFacts, quote } from './job-facts.ts';

type Probe = EventOf<'probe'>;

/** One run of a map task. */
export type MapAttempt = {
  readonly input: FileName;
  readonly node: NodeId;
  readonly start: Probe;
  /** Whether `job.map` was given the whole input file. */
  readonly isWhole: boolean;
  end: Probe | undefined;
};

/** A change to an output file. */
export type Commit = OutputChange & {
  readonly event: Probe;
  /** The worker's request that caused the change, or the change event if no request is known. */
  readonly request: EventOf<'send' | 'probe'>;
};

export class WorkerFacts extends NodeFacts {
  /** The number of `job.map` and `job.reduce` calls in progress. */
  tasks = 0;
  /** When the worker last became idle. */
  idleSince: Millis = 0;
  #busyTime: Millis = 0;
  #busySince: Millis = 0;
  /** The event that ended the worker's latest task, or its latest start if that is later. */
  lastWork: { readonly event: EventOf<'probe' | 'start'>; readonly text: string } | undefined;
  readonly reductions = new Map<Key, { readonly event: Probe; readonly count: number }>();
  /** The latest reduction of each key, keyed by life (incarnation). */
  readonly reductionsByLife = new Map<number, Map<Key, Probe>>();
  /** For each file name: the latest request to start writing it, or to rename a file to it. */
  readonly fileRequests = new Map<FileName, EventOf<'send'>>();
  /** For each recipient: the latest message from this worker that the network dropped. */
  readonly lostMessages = new Map<NodeId, EventOf<'send'>>();
  /** The latest write for which the worker has sent both halves. */
  lastWrite: { readonly event: EventOf<'send'>; readonly name: FileName } | undefined;
  /** Whether the worker has ever crashed or been paused. */
  hasFailed = false;
  /** The worker's crashes, keyed by the life (incarnation) that each one ended. */
  readonly crashes = new Map<number, EventOf<'crash'>>();
  /** When the latest save became durable, keyed by life (incarnation). */
  readonly saves = new Map<number, Millis>();

  /** Returns the total time spent computing, including the task in progress. */
  workedUntil(now: Millis): Millis {
    return this.#busyTime + (this.tasks > 0 ? now - this.#busySince : 0);
  }

  beginTask(at: Millis): void {
    if (this.tasks++ === 0) this.#busySince = at;
  }

  endTask(event: Probe, text: string): void {
    const { at } = event;
    this.lastWork = { event, text };
    if (this.tasks === 0 || --this.tasks > 0) return;
    this.idleSince = at;
    this.#busyTime += at - this.#busySince;
  }

  override endLife(at: Millis): void {
    super.endLife(at);
    this.hasFailed = true;
  }

  override setPaused(isPaused: boolean, at: Millis): void {
    super.setPaused(isPaused, at);
    this.hasFailed = true;
  }

  override startLife(life: number, at: Millis): void {
    super.startLife(life, at);
    this.tasks = 0;
    this.idleSince = at;
  }
}

/** The callbacks through which `RunFacts` notifies a group of rules. */
export type RunWatcher = {
  readonly onMapStarted?: (attempt: MapAttempt) => void;
  readonly onOutput?: (commit: Commit) => void;
  /** A request reaches the file store. */
  readonly onFileRequest?: (event: EventOf<'deliver'>) => void;
  readonly onIdle?: (worker: WorkerFacts) => void;
  /** All nodes of the job have started. */
  readonly onComplete?: () => void;
  readonly onCalm?: () => void;
  readonly onDone?: (event: EventOf<'return'>) => void;
};

export class RunFacts {
  readonly world = new WorldFacts((id) => new WorkerFacts(id));
  job: JobFacts | undefined;
  workers: readonly NodeId[] = [];
  readonly mapAttempts: MapAttempt[] = [];
  /** The keys that some worker has started to reduce. */
  readonly begunKeys = new Set<Key>();
  /** The output files in order of creation: their current state, and how often each was written. */
  readonly outputs = new Map<FileName, Commit & { created: Probe; writes: number }>();
  /** The latest rename request for each destination name. */
  readonly renames = new Map<FileName, { event: EventOf<'send'>; from: FileName }>();
  /**
   * The first half of each text written, by file name. Used to detect a shared temporary file. A
   * file's list is cleared when it is committed as output.
   */
  readonly firstHalves = new Map<FileName, string[]>();
  /** When the first fault began, or the first message was lost. */
  firstFaultAt: Millis | undefined;
  /** The first worker that the scenario has slowed down. */
  straggler: NodeId | undefined;
  /** Whether the scenario has caused any other fault. */
  hasOtherFault = false;
  /** Whether a fault other than a crash has occurred, so messages may be lost or late. */
  isDisturbed = false;
  coordinator: NodeId | undefined;
  /** The start event and crash time of each incarnation of the coordinator. */
  readonly coordinatorLives: { readonly start: Probe; endedAt: Millis }[] = [];
  completeAt: Millis | undefined;
  /** Whether `finished` has been called on the coordinator. Shrinking may remove that call. */
  isAwaited = false;
  /** When the coordinator reported the job as done. A coordinator crash resets this. */
  doneAt: Millis | undefined;
  #lastSend: EventOf<'send'> | undefined;
  readonly #running = new Map<string, MapAttempt>();
  readonly #watchers: Watchers<RunWatcher>;

  constructor(context: MonitorContext, groups: readonly RuleGroup<RunFacts, RunWatcher>[]) {
    this.#watchers = new Watchers(groups.flatMap((group) => group.watch(context, this)));
  }

  observe(event: TraceEvent): void {
    this.world.observe(event);
    this.isDisturbed ||= isDisturbance(event, ['crash', 'cut', 'recovery']);
    this.#observeInjectedFault(event);
    switch (event.type) {
      case 'probe':
        return this.#observeProbe(event);
      case 'send':
        this.#lastSend = event;
        return event.to === FILE_STORE ? this.#observeFileRequest(event) : undefined;
      case 'deliver':
        if (event.node === FILE_STORE) this.#watchers.notify('onFileRequest', event);
        return;
      case 'start':
        this.world.node(event.node).lastWork = {
          event,
          text: event.life > 1 ? 'restarts' : 'starts',
        };
        return this.#checkComplete(event.at);
      case 'crash':
        this.world.node(event.node).crashes.set(event.life, event);
        if (event.node === this.coordinator) this.#endCoordinatorLife(event.at);
        return this.#recordFault(event.at);
      case 'durable':
        return void this.world.node(event.node).saves.set(event.life, event.at);
      case 'drop':
        if (this.#lastSend?.id === event.id)
          this.world.node(event.from).lostMessages.set(event.to, this.#lastSend);
        return this.#recordFault(event.at);
      case 'pause':
        return this.#recordFault(event.at);
      case 'fault':
        return event.phase === 'begin' ? this.#recordFault(event.at) : undefined;
      case 'calm':
        return this.#watchers.notify('onCalm');
      case 'invoke':
        this.isAwaited = true;
        return;
      case 'return':
        if (event.method !== 'finished' || this.doneAt !== undefined) return;
        this.doneAt = event.at;
        return this.#watchers.notify('onDone', event);
    }
  }

  /**
   * Returns the crash that destroyed a map attempt's output, if any. The output isn't considered
   * lost if the worker is running again and may have saved it to disk.
   */
  findLoss({ node, start, end }: MapAttempt): EventOf<'crash'> | undefined {
    const { crashes, saves, isUp } = this.world.node(node);
    const isSaved = isUp && (saves.get(start.life) ?? -1) >= (end?.at ?? Infinity);
    return isSaved ? undefined : crashes.get(start.life);
  }

  #observeFileRequest(event: EventOf<'send'>): void {
    const worker = this.world.node(event.node);
    const [write, rename] = [parseWrite(event.message), parseRename(event.message)];
    if (write?.isLast) worker.lastWrite = { event, name: write.name };
    else if (write) {
      worker.fileRequests.set(write.name, event);
      if (!this.firstHalves.get(write.name)?.push(write.text))
        this.firstHalves.set(write.name, [write.text]);
    } else if (rename) {
      worker.fileRequests.set(rename.to, event);
      this.renames.set(rename.to, { event, from: rename.from });
    }
  }

  #recordFault(at: Millis): void {
    this.firstFaultAt ??= at;
  }

  /** Duplicates aren't faults, and a program can't lift its time limits by flooding a node. */
  #observeInjectedFault(event: TraceEvent): void {
    if (event.type === 'fault' && event.kind === 'slow-node') {
      const [node = ''] = event.nodes;
      if (this.workers.includes(node)) this.straggler ??= node;
      if (node === this.straggler) return;
    }
    if (event.type === 'hold' || (event.type === 'drop' && event.why === 'queue-full')) return;
    this.hasOtherFault ||= isDisturbance(event, ['recovery']);
  }

  #endCoordinatorLife(at: Millis): void {
    this.isAwaited = false;
    this.doneAt = undefined;
    const life = this.coordinatorLives.at(-1);
    if (life) life.endedAt = at;
  }

  /**
   * Enables the timing rules once every node has started. In a shrunk run, some nodes may never
   * start.
   */
  #checkComplete(at: Millis): void {
    if (this.completeAt !== undefined || !this.job || this.workers.length === 0) return;
    if (!this.workers.every((id) => this.world.nodes.get(id)?.isUp)) return;
    this.completeAt = at;
    this.#watchers.notify('onComplete');
  }

  #observeProbe(event: Probe): void {
    const { node: id, life, name, data, at } = event;
    const node = this.world.node(id);
    switch (name) {
      case 'job':
        this.job = new JobFacts(data as unknown as JobOptions);
        return;
      case 'workers':
        this.workers = data as readonly NodeId[];
        this.coordinator = id;
        this.coordinatorLives.push({ start: event, endedAt: Infinity });
        return this.#checkComplete(at);
      case 'map': {
        const { run, input, length } = data as { run: number; input: FileName; length: number };
        const isWhole = this.job?.options.inputs[input]?.length === length;
        const attempt = { input, node: id, start: event, isWhole, end: undefined };
        this.#running.set(`${id} ${life} ${run}`, attempt);
        this.mapAttempts.push(attempt);
        node.beginTask(at);
        return this.#watchers.notify('onMapStarted', attempt);
      }
      case 'mapped': {
        const { run, input } = data as { run: number; input: FileName };
        const attempt = this.#running.get(`${id} ${life} ${run}`);
        if (attempt) attempt.end = event;
        return this.#endTask(node, event, `finishes mapping ${input}`);
      }
      case 'reduce':
        this.begunKeys.add((data as { key: Key }).key);
        return node.beginTask(at);
      case 'reduced': {
        const { key, count } = data as { key: Key; count: number };
        node.reductions.set(key, { event, count });
        const reduced = node.reductionsByLife.get(life) ?? new Map<Key, Probe>();
        node.reductionsByLife.set(life, reduced.set(key, event));
        return this.#endTask(node, event, `reduces ${quote(key)}`);
      }
      case 'output':
        return this.#observeOutput(event);
    }
  }

  #observeOutput(event: Probe): void {
    const change = event.data as OutputChange;
    const writer = this.world.node(change.by);
    const commit = { ...change, event, request: writer.fileRequests.get(change.name) ?? event };
    this.#watchers.notify('onOutput', commit);
    this.firstHalves.delete(change.from ?? change.name);
    const { created = event, writes = 0 } = this.outputs.get(change.name) ?? {};
    this.outputs.set(change.name, { ...commit, created, writes: writes + 1 });
    // Count the commit as work, because a reduce task with no keys never calls `reduce`.
    if (writer.tasks > 0) return;
    writer.idleSince = event.at;
    this.#watchers.notify('onIdle', writer);
  }

  #endTask(node: WorkerFacts, event: Probe, text: string): void {
    node.endTask(event, text);
    if (node.tasks === 0) this.#watchers.notify('onIdle', node);
  }
}
