/**
 * Reads the events of a run, keeps what the rules must remember, and tells it in the words of a
 * job.
 */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { FileName, Key } from '../../../../labs/lab2-mapreduce/types.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import { NodeFacts, WorldFacts } from '../../../kit/facts.ts';
import type { MonitorContext, RuleGroup } from '../../../kit/monitor.ts';
import { Watchers } from '../../../kit/watchers.ts';
import type { JobOptions } from '../story/boot.ts';
import { FILE_STORE, parseRename, parseWrite, type OutputChange } from '../story/file-store.ts';
import { JobFacts } from './job-facts.ts';

/** One run of a map task. */
export type MapAttempt = {
  readonly input: FileName;
  readonly node: NodeId;
  readonly life: number;
  readonly startedAt: Millis;
  /** It was given the whole text of the file. */
  readonly isWhole: boolean;
  endedAt: Millis | undefined;
};

export type Reduction = { readonly at: Millis; readonly node: NodeId; readonly count: number };

export class WorkerFacts extends NodeFacts {
  /** Map tasks and keys that it works on at this moment. */
  tasks = 0;
  /** Since when it has had no task. */
  idleSince: Millis = 0;
  #busyTime: Millis = 0;
  #busySince: Millis = 0;
  /** What it has done last, in words. */
  lastWork: { readonly at: Millis; readonly text: string } | undefined;
  readonly reductions = new Map<Key, Reduction>();
  /** The last file of which it has sent all the text. */
  lastWrite: { readonly at: Millis; readonly name: FileName } | undefined;
  /** It has crashed, or was paused. */
  hasFailed = false;
  /** By life: when it ended. */
  readonly crashes = new Map<number, Millis>();
  /** By life: when its last save became durable. */
  readonly saves = new Map<number, Millis>();

  /** How long it has worked, with what it is still at. */
  workedUntil(now: Millis): Millis {
    return this.#busyTime + (this.tasks > 0 ? now - this.#busySince : 0);
  }

  beginTask(at: Millis): void {
    if (this.tasks++ === 0) this.#busySince = at;
  }

  endTask(at: Millis, text: string): void {
    this.lastWork = { at, text };
    if (this.tasks === 0 || --this.tasks > 0) return;
    this.idleSince = at;
    this.#busyTime += at - this.#busySince;
  }

  override endLife(at: Millis): void {
    super.endLife(at);
    this.hasFailed = true;
    this.crashes.set(this.life, at);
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

/** What groups of rules are told. */
export type RunWatcher = {
  readonly onMapStarted?: (attempt: MapAttempt) => void;
  readonly onOutput?: (change: OutputChange, at: Millis) => void;
  readonly onIdle?: (worker: WorkerFacts) => void;
  /** All nodes of the job have started. */
  readonly onComplete?: () => void;
  readonly onCalm?: () => void;
  readonly onDone?: (at: Millis) => void;
};

export class RunFacts {
  readonly world = new WorldFacts((id) => new WorkerFacts(id));
  job: JobFacts | undefined;
  workers: readonly NodeId[] = [];
  readonly mapAttempts: MapAttempt[] = [];
  /** The keys that somebody has begun to reduce. */
  readonly begunKeys = new Set<Key>();
  /** The output files as they are now, and how often each has been written. */
  readonly outputs = new Map<FileName, OutputChange & { readonly at: Millis; writes: number }>();
  /** By the new name: the last rename that a worker has asked for. */
  readonly renames = new Map<FileName, { at: Millis; node: NodeId; from: FileName }>();
  /** By the name of a file: the first halves of the texts for it, since it was last renamed. */
  readonly beginnings = new Map<FileName, string[]>();
  /** When the first fault began, or the first message was lost. */
  firstFaultAt: Millis | undefined;
  /** Something else than a crash has gone wrong, so a message may have been lost or late. */
  isDisturbed = false;
  coordinator: NodeId | undefined;
  /** When each life of the coordinator began and ended. */
  readonly coordinatorLives: { readonly startedAt: Millis; endedAt: Millis }[] = [];
  completeAt: Millis | undefined;
  /** Somebody waits for the end of the job: a shorter run may lack the question. */
  isAwaited = false;
  /** When this life of the coordinator said that the job is done. */
  doneAt: Millis | undefined;
  readonly #running = new Map<string, MapAttempt>();
  readonly #watchers: Watchers<RunWatcher>;

  constructor(context: MonitorContext, groups: readonly RuleGroup<RunFacts, RunWatcher>[]) {
    this.#watchers = new Watchers(groups.flatMap((group) => group.watch(context, this)));
  }

  observe(event: TraceEvent): void {
    this.world.observe(event);
    this.isDisturbed ||= isDisturbance(event, ['crash', 'cut', 'recovery']);
    switch (event.type) {
      case 'probe':
        return this.#observeProbe(event);
      case 'send':
        return event.to === FILE_STORE ? this.#observeFileRequest(event) : undefined;
      case 'start':
        return this.#checkComplete(event.at);
      case 'crash':
        if (event.node === this.coordinator) this.#endCoordinatorLife(event.at);
        return this.#recordFault(event.at);
      case 'durable':
        return void this.world.node(event.node).saves.set(event.life, event.at);
      case 'pause':
      case 'drop':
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
        return this.#watchers.notify('onDone', event.at);
    }
  }

  /** When the output of a map task was lost, unless its worker may have it on its disk. */
  findLoss({ node, life, endedAt = Infinity }: MapAttempt): Millis | undefined {
    const { crashes, saves, isUp } = this.world.node(node);
    return isUp && (saves.get(life) ?? -1) >= endedAt ? undefined : crashes.get(life);
  }

  #observeFileRequest({ node, at, message }: EventOf<'send'>): void {
    const [write, rename] = [parseWrite(message), parseRename(message)];
    if (write?.isLast) this.world.node(node).lastWrite = { at, name: write.name };
    if (write?.isLast === false && !this.beginnings.get(write.name)?.push(write.text))
      this.beginnings.set(write.name, [write.text]);
    if (rename) this.renames.set(rename.to, { at, node, from: rename.from });
  }

  #recordFault(at: Millis): void {
    this.firstFaultAt ??= at;
  }

  #endCoordinatorLife(at: Millis): void {
    this.isAwaited = false;
    this.doneAt = undefined;
    const life = this.coordinatorLives.at(-1);
    if (life) life.endedAt = at;
  }

  /** Rules about time judge only a world that has all its nodes: a shorter run may lack some. */
  #checkComplete(at: Millis): void {
    if (this.completeAt !== undefined || !this.job || this.workers.length === 0) return;
    if (!this.workers.every((id) => this.world.nodes.get(id)?.isUp)) return;
    this.completeAt = at;
    this.#watchers.notify('onComplete');
  }

  #observeProbe({ node: id, life, name, data, at }: EventOf<'probe'>): void {
    const node = this.world.node(id);
    switch (name) {
      case 'job':
        this.job = new JobFacts(data as unknown as JobOptions);
        return;
      case 'workers':
        this.workers = data as readonly NodeId[];
        this.coordinator = id;
        this.coordinatorLives.push({ startedAt: at, endedAt: Infinity });
        return this.#checkComplete(at);
      case 'map': {
        const { run, input, length } = data as { run: number; input: FileName; length: number };
        const isWhole = this.job?.options.inputs[input]?.length === length;
        const attempt = { input, node: id, life, startedAt: at, isWhole, endedAt: undefined };
        this.#running.set(`${id} ${life} ${run}`, attempt);
        this.mapAttempts.push(attempt);
        node.beginTask(at);
        return this.#watchers.notify('onMapStarted', attempt);
      }
      case 'mapped': {
        const { run, input } = data as { run: number; input: FileName };
        const attempt = this.#running.get(`${id} ${life} ${run}`);
        if (attempt) attempt.endedAt = at;
        return this.#endTask(node, at, `has mapped ${input}`);
      }
      case 'reduce':
        this.begunKeys.add((data as { key: Key }).key);
        return node.beginTask(at);
      case 'reduced': {
        const { key, count } = data as { key: Key; count: number };
        node.reductions.set(key, { at, node: id, count });
        return this.#endTask(node, at, `has reduced ${key}`);
      }
      case 'output': {
        const change = data as OutputChange;
        this.#watchers.notify('onOutput', change, at);
        this.beginnings.delete(change.from ?? change.name);
        const writes = (this.outputs.get(change.name)?.writes ?? 0) + 1;
        this.outputs.set(change.name, { ...change, at, writes });
        // A reduce task with no keys never calls `reduce`, but its worker wasn't idle.
        const writer = this.world.node(change.by);
        if (writer.tasks > 0) return;
        writer.idleSince = at;
        return this.#watchers.notify('onIdle', writer);
      }
    }
  }

  #endTask(node: WorkerFacts, at: Millis, text: string): void {
    node.endTask(at, text);
    if (node.tasks === 0) this.#watchers.notify('onIdle', node);
  }
}
