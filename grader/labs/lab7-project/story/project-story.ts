import { deferred, type Millis, type NodeId, type Plain, type World } from '#harness';
import {
  ANSWER_TIME,
  MAX_DELAY,
  type Fault,
  type Key,
  type Start,
  type Text,
  type Value,
  type Workload,
} from '../../../../labs/lab7-project/types.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import { hasFinalCheck, lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { Story } from '../../../kit/story.ts';
import { STEPS } from '../lab.ts';
import { CLAIM, type ClaimProbe } from '../rules/calls.ts';
import { createServerBoot, type Need } from './boot.ts';

/** A list of server IDs, typed so that a story can destructure up to five of them. */
export type Cast = readonly [NodeId, NodeId, NodeId, NodeId, NodeId, ...NodeId[]];

export type ServerSetup = {
  /** A program to run instead of the submission, for demos (plays). */
  readonly program?: Start;
  readonly need?: Need;
};

/** The slowest network on which the contract still requires progress. */
export const SLOW_NETWORK = {
  latency: { kind: 'uniform', min: MAX_DELAY - 5, max: MAX_DELAY },
  loss: 0,
  duplication: 0,
} as const;

/**
 * Lab 7's stories: clients call any server directly. A call resolves with undefined if its server
 * is down, or crashes before it answers.
 */
export class ProjectStory extends Story {
  /** The servers' IDs: n1, n2, and so on. */
  servers: readonly NodeId[] = [];
  /** How many calls have been answered. */
  answers = 0;
  /** The latency of a fault-free call, or 0 if none has been measured. */
  pace: Millis = 0;
  /** @internal The service that the servers provide. */
  workload: Workload = 'register';
  /** @internal How many calls have been made. */
  callCount = 0;
  /** @internal The keys used so far. `isUnread` means that no read has followed the last write. */
  readonly keys = new Map<Key, { readonly calls: number; readonly isUnread: boolean }>();
  /** @internal Delivers delayed duplicates of earlier messages. Set only on some seeds. */
  deliverLateCopies: (() => void) | undefined;
  /** @internal Whether the final check follows the scenario. */
  readonly hasFinalCheck: boolean;
  /**
   * @internal Called when the servers have started, and their claims are known. It receives the
   * story, because assigning a closure would keep finished runs in memory (see `KernelHooks`).
   */
  onStarted: ((story: ProjectStory) => void) | undefined;
  readonly #scenario: Scenario | undefined;
  /** How many messages servers have sent while they had an open call. */
  #attempts = 0;
  readonly #claimed = new Set<Fault>();
  readonly #program: NodeProgram;
  /** Maps each pending call's completion callback to the server that was called. */
  readonly #open = new Map<() => void, NodeId>();

  constructor(
    world: World,
    witnesses: Readonly<Record<string, string>>,
    program: NodeProgram,
    scenario?: Scenario,
  ) {
    super(world, witnesses);
    this.#scenario = scenario;
    this.hasFinalCheck = scenario !== undefined && hasFinalCheck(scenario);
    this.#program = program;
    this.on('probe', ({ name, data }) => {
      if (name === CLAIM) for (const one of (data as ClaimProbe).survives) this.#claimed.add(one);
    });
    this.on('send', ({ node }) => (this.#attempts += Number(this.isBusy(node))));
    this.on('crash', ({ node }) => {
      for (const [end, callee] of this.#open) if (callee === node) void this.sleep(0).then(end);
    });
  }

  /**
   * Starts 3 to 5 servers. If the program doesn't claim the faults in `setup.need`, the step is
   * graded as "not started".
   */
  async startServers(workload: Workload, count: number, setup: ServerSetup = {}): Promise<Cast> {
    if (!['register', 'consensus', 'store'].includes(workload))
      throw new TypeError("the workload is 'register', 'consensus' or 'store'");
    if (![3, 4, 5].includes(count))
      throw new RangeError(`a run has from 3 to 5 servers, not ${count}`);
    const { program: start, need } = setup;
    const servers = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    const role = { workload, servers, ...(need && { need }) };
    const boot = createServerBoot(start ? () => ({ start }) : this.#program, role);
    for (const id of servers) this.world.addNode(id, boot, role);
    for (const id of servers) this.world.startNode(id);
    this.servers = servers;
    this.workload = workload;
    await this.sleep(5);
    this.onStarted?.(this);
    return servers as unknown as Cast;
  }

  /** Whether the program claims to survive this fault. */
  isClaimed(fault: Fault): boolean {
    return this.#claimed.has(fault);
  }

  /** @internal Whether the program claims this fault, and the scenario's step includes it. */
  mayInject(fault: Fault): boolean {
    if (!this.#scenario || !this.isClaimed(fault)) return false;
    const step = Number(lastStepOf(this.#scenario).slice(1));
    return step === STEPS.length || STEPS[step - 1]?.[1].includes(fault) === true;
  }

  /** Whether a server is running. */
  isUp(node: NodeId): boolean {
    return this.world.nodes.get(node)?.life !== undefined;
  }

  /** Whether this server has a pending call. */
  isBusy(node: NodeId): boolean {
    for (const callee of this.#open.values()) if (callee === node) return true;
    return false;
  }

  /** The number of pending calls. */
  get openCalls(): number {
    return this.#open.size;
  }

  // ---- Calls ----

  /** Reads a key. Like every call, returns undefined if the server is down or crashes first. */
  get(node: NodeId, key: Key): Promise<Value | undefined> {
    return this.#call(node, 'get', [key]);
  }

  /** Writes a key. */
  async put(node: NodeId, key: Key, value: Text): Promise<'done' | undefined> {
    return (await this.#call(node, 'put', [key, value])) === undefined ? undefined : 'done';
  }

  /** Writes `value` if the key holds `expected`, and returns the previous value. */
  cas(node: NodeId, key: Key, expected: Value, value: Text): Promise<Value | undefined> {
    return this.#call(node, 'cas', [key, expected, value]);
  }

  /** Proposes a value for a key, and returns the decided one. */
  propose(node: NodeId, key: Key, value: Text): Promise<Value | undefined> {
    return this.#call(node, 'propose', [key, value]);
  }

  #call(
    node: NodeId,
    method: string,
    args: readonly [Key, ...Value[]],
  ): Promise<Value | undefined> {
    if (!this.isUp(node)) return this.sleep(5).then(() => undefined);
    const calls = (this.keys.get(args[0])?.calls ?? 0) + 1;
    this.keys.set(args[0], {
      calls,
      isUnread: method === 'propose' ? calls === 1 : method !== 'get',
    });
    this.callCount++;
    const { promise, resolve } = deferred<Value | undefined>();
    const end = (answer?: Plain): void => {
      this.#open.delete(end);
      if (answer !== undefined) this.answers++;
      resolve(answer === undefined || typeof answer === 'string' ? answer : null);
    };
    this.#open.set(end, node);
    void this.world.invoke(node, method, ...args).then(end);
    return promise;
  }

  // ---- Waiting ----

  /** Waits up to `ms` for a call, and returns undefined on timeout. The call stays open. */
  within<T>(ms: Millis, call: Promise<T>): Promise<T | undefined> {
    return Promise.race([call, this.sleep(ms).then(() => undefined)]);
  }

  /**
   * Like `until`, but waits longer for a slow program, so that it faces the same faults as a fast
   * one. The timeout starts when a server with a pending call next sends a message, and is extended
   * by `pace`.
   */
  async waitUntil(isDone: () => boolean, ms: Millis): Promise<boolean> {
    const isSlow = this.world.faultsInForce.some((one) => one.kind === 'skew' && one.rate < 1);
    const [factor, attempts] = [isSlow ? 10 : 1, this.#attempts];
    const hasBegun = (): boolean => this.#attempts > attempts || this.#open.size === 0;
    await this.until(() => isDone() || hasBegun(), factor * ANSWER_TIME);
    return isDone() || this.until(isDone, ms + factor * this.pace);
  }

  /** Waits for a call, with the same timeout as `waitUntil`. A timeout doesn't cancel the call. */
  async waitFor<T>(call: Promise<T>, ms: Millis = ANSWER_TIME): Promise<T | undefined> {
    let answer: { readonly value: T } | undefined;
    void call.then((value) => (answer = { value }));
    await this.waitUntil(() => answer !== undefined, ms);
    return answer?.value;
  }

  /**
   * Waits for all pending calls. The timeout is just over ten times the usual deadline, since a
   * call may take that long after a clock has run slowly.
   */
  settle(except: readonly NodeId[] = []): Promise<boolean> {
    const isSettled = (): boolean => [...this.#open.values()].every((id) => except.includes(id));
    return this.until(isSettled, 10 * ANSWER_TIME + 100);
  }

  /** @internal Returns a predicate that is true once the currently pending calls have ended. */
  watchOpenCalls(except: readonly NodeId[]): () => boolean {
    const calls = [...this.#open].filter(([, node]) => !except.includes(node));
    return () => calls.every(([end]) => !this.#open.has(end));
  }

  // ---- Faults ----

  /** Stops a server permanently, even after `endAllFaults`. */
  kill(node: NodeId): void {
    this.world.beginFault({ kind: 'crash', node });
  }

  /** Crashes a server and restarts it from its disk. */
  async restart(node: NodeId): Promise<void> {
    this.nemesis.crash(node, { for: 0.5 });
    await this.sleep(1);
  }

  /** Ends all faults except `kill`, and waits for the open calls. */
  async heal(): Promise<void> {
    this.nemesis.endAllFaults();
    await this.settle();
  }
}
