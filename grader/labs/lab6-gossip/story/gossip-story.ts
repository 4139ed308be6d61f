import { deferred, type Env, type Millis, type NodeId, type Plain, type World } from '#harness';
import {
  MAX_TEXT,
  SPREAD_TIME,
  type Change,
  type Found,
  type Key,
  type Query,
  type Replica,
} from '../../../../labs/lab6-gossip/types.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import type { OngoingFault } from '../../../kit/nemesis.ts';
import { hasFinalCheck, lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { Story } from '../../../kit/story.ts';
import { isReadAnswer } from '../rules/answer-forms.ts';
import { toQuery, type CallArguments } from '../rules/calls.ts';
import { findPollInterval } from '../rules/cost-meter.ts';
import { createReplicaBoot } from './boot.ts';

/** `cut-off`: the replica was down, or crashed before it answered. */
export type WriteResult = 'done' | 'not-yet' | 'cut-off';
export type ReadResult = Found | 'not-yet' | 'cut-off';

/** A list of replica IDs, typed so that a story can destructure up to five of them. */
export type Cast = readonly [NodeId, NodeId, NodeId, NodeId, NodeId, ...NodeId[]];

export type ReplicaSetup = {
  /** A program to run instead of the submission, for demos (plays). */
  // oxlint-disable-next-line typescript/no-explicit-any -- the protocol is the program's
  readonly program?: (env: Env<any, any>, replicas: readonly NodeId[]) => Replica;
};

/** Slightly longer than SPREAD_TIME, so that a slow program violates a rule before we give up. */
export const PATIENCE: Millis = SPREAD_TIME + 500;

/** Lab 6's stories: clients call replicas directly. A session is a name, such as 'alice'. */
export class GossipStory extends Story {
  /** The replicas' IDs: n1, n2, and so on. */
  replicas: readonly NodeId[] = [];
  /** @internal How many writes have been attempted. */
  writeCount = 0;
  /** @internal Whether any replica has crashed, other than one that was down from the start. */
  hasCrashed = false;
  /**
   * @internal Whether the replicas could agree on a wrong result that the rules don't reject yet.
   * That can't happen with adds alone, since a replica must show its own adds at once. But the
   * rules may need the full 30 s to tell which of two equal writes a result stands for.
   */
  mayAgreeWrongly = false;
  /** @internal Every session that has made a call. */
  readonly sessions = new Set<string>();
  /** @internal Delivers delayed duplicates of earlier messages. Set only on some seeds. */
  deliverLateCopies: (() => void) | undefined;
  /** @internal Whether the final check follows the scenario. */
  readonly hasFinalCheck: boolean;
  readonly #scenario: Scenario | undefined;
  readonly #program: NodeProgram;
  readonly #queries = new Map<Key, Query>();
  /** Maps each pending call's completion callback to the replica that was called. */
  readonly #open = new Map<() => void, NodeId>();
  /** For each method, the number of answered calls and the shortest response time. */
  readonly #answered = new Map<string, { readonly count: number; readonly quickest: Millis }>();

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
    this.on('crash', ({ node, at }) => {
      this.hasCrashed ||= at > 0;
      for (const [cutOff, callee] of this.#open)
        if (callee === node) void this.sleep(0).then(cutOff);
    });
  }

  /** @internal The scenario's last step, such as 'A2'. */
  get step(): string {
    return this.#scenario ? lastStepOf(this.#scenario) : 'A1';
  }

  /** @internal Every key that was used, with its type, in order of first use. */
  get queries(): readonly Query[] {
    return [...this.#queries.values()];
  }

  /** Starts 2 to 25 replicas, and returns their IDs in random order. */
  startReplicas(count: number, { program }: ReplicaSetup = {}): Cast {
    if (!Number.isInteger(count) || count < 2 || count > 25)
      throw new RangeError(`a store has from 2 to 25 replicas, not ${count}`);
    const replicas = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    const own: NodeProgram | undefined =
      program && (() => ({ start: (env) => program(env, replicas) }));
    const boot = createReplicaBoot(own ?? this.#program, { replicas }, this.world);
    for (const id of replicas) this.world.addNode(id, boot, { replicas });
    for (const id of replicas) this.world.startNode(id);
    this.replicas = replicas;
    return this.dice.shuffled(replicas) as unknown as Cast;
  }

  /** Whether a replica is running. */
  isUp(node: NodeId): boolean {
    return this.world.nodes.get(node)?.life !== undefined;
  }

  // ---- Calls ----

  /** Adds an item to a cart. A session is any name; the story keeps its token. */
  add(node: NodeId, key: Key, value: string, session?: string): Promise<WriteResult> {
    return this.write(node, { kind: 'add', key, value }, session);
  }

  /** Removes an item from a cart. */
  remove(node: NodeId, key: Key, value: string, session?: string): Promise<WriteResult> {
    return this.write(node, { kind: 'remove', key, value }, session);
  }

  /** Writes a register. */
  put(node: NodeId, key: Key, value: string, session?: string): Promise<WriteResult> {
    return this.write(node, { kind: 'put', key, value }, session);
  }

  /** Adds an integer to a counter. */
  increment(node: NodeId, key: Key, by: number, session?: string): Promise<WriteResult> {
    return this.write(node, { kind: 'increment', key, by }, session);
  }

  /** Makes a write of any kind. With `isTimed`, its propagation delay is measured as a cost. */
  async write(
    node: NodeId,
    change: Change,
    session?: string,
    isTimed = false,
  ): Promise<WriteResult> {
    if (change.kind === 'increment' ? !Number.isSafeInteger(change.by) : !isText(change.value))
      throw new TypeError(
        `a value must be a string of up to ${MAX_TEXT} characters, and an amount an integer`,
      );
    this.mayAgreeWrongly ||= change.kind !== 'add';
    const answer = await this.#call(node, 'write', [change, session ?? null, isTimed]);
    if (answer === undefined) return 'cut-off';
    return answer === 'not-yet' ? answer : 'done';
  }

  /** Reads a key, using the data type from earlier calls. A new key is read as a cart. */
  async read(node: NodeId, key: Key | Query, session?: string): Promise<ReadResult> {
    const query: Query =
      typeof key === 'string' ? (this.#queries.get(key) ?? { type: 'cart', key }) : key;
    const answer = await this.#call(node, 'read', [query, session ?? null]);
    if (answer === undefined || !isReadAnswer(answer, query)) return 'cut-off';
    return answer === 'not-yet' ? answer : answer.found;
  }

  #call(node: NodeId, method: string, args: CallArguments): Promise<Plain | undefined> {
    this.#declareKey(toQuery(args[0]));
    if (method === 'write') this.writeCount++;
    if (args[1] !== null) this.sessions.add(args[1]);
    const { promise, resolve } = deferred<Plain | undefined>();
    const calledAt = this.now();
    const end = (answer?: Plain): void => {
      if (answer !== undefined && answer !== 'not-yet') this.#recordTime(method, calledAt);
      this.#open.delete(end);
      resolve(answer);
    };
    void this.world.invoke(node, method, ...args).then(end);
    if (this.isUp(node)) this.#open.set(end, node);
    else void this.sleep(0).then(() => end());
    return promise;
  }

  #recordTime(method: string, calledAt: Millis): void {
    const { count = 0, quickest = Infinity } = this.#answered.get(method) ?? {};
    const time = this.now() - calledAt;
    this.#answered.set(method, { count: count + 1, quickest: Math.min(quickest, time) });
  }

  /**
   * Estimates the call latency of a consistently slow program, from its fastest read or fastest
   * write, whichever took longer. Returns 0 if a pause or a slow disk could explain the latency.
   */
  get slowCallTime(): Millis {
    const slow = [...this.#answered.values()].filter((one) => one.count > 4 && one.quickest > 50);
    return Math.max(0, ...slow.map(({ quickest }) => quickest));
  }

  #declareKey(query: Query): void {
    const { key, type } = query;
    if (!isText(key)) throw new TypeError(`a key must be a string of up to ${MAX_TEXT} characters`);
    const known = this.#queries.get(key) ?? query;
    if (known.type !== type)
      throw new TypeError(`the key "${key}" is a ${known.type}, and cannot also be a ${type}`);
    this.#queries.set(key, known);
  }

  // ---- Reading and waiting ----

  /** Reads every key that the story has used, on every replica that is up. */
  async readEverywhere(): Promise<void> {
    const up = this.replicas.filter((node) => this.isUp(node));
    for (const query of this.#queries.values())
      await Promise.all(up.map((node) => this.read(node, query)));
  }

  /** Reads once, and returns whether the key contains the value. */
  async isShown(node: NodeId, key: Key, value: string): Promise<boolean> {
    const found = await this.read(node, key);
    return Array.isArray(found) && found.includes(value);
  }

  /** Polls a condition. Returns false if it still fails after about 30 seconds. */
  async poll(isReady: () => Promise<boolean>, since: Millis = this.now()): Promise<boolean> {
    while (!(await isReady())) {
      const waited = this.now() - since;
      if (waited > PATIENCE) return false;
      await this.sleep(findPollInterval(waited));
    }
    return true;
  }

  /** Polls until a replica shows the value. */
  untilShown(node: NodeId, key: Key, value: string): Promise<boolean> {
    return this.poll(() => this.isShown(node, key, value));
  }

  /** Polls until a replica no longer shows the value. */
  untilGone(node: NodeId, key: Key, value: string): Promise<boolean> {
    return this.poll(async () => !(await this.isShown(node, key, value)));
  }

  /** Polls until every running replica shows the value. */
  async untilShownEverywhere(key: Key, value: string): Promise<boolean> {
    const since = this.now();
    for (const node of this.replicas.filter((one) => this.isUp(one)))
      if (!(await this.poll(() => this.isShown(node, key, value), since))) return false;
    return true;
  }

  /** Waits until a witness is reached, allowing for replicas that rarely send messages. */
  untilWitnessed(name: string): Promise<boolean> {
    return this.until(() => this.witnessed.has(name), PATIENCE);
  }

  /** Reads every key now, twice while writes spread, and again after the 30 s deadline. */
  async waitAndRead(): Promise<void> {
    for (const ms of [0, 300, 1500, PATIENCE]) {
      await this.sleep(ms);
      await this.readEverywhere();
    }
  }

  /** Ends all faults, then calls `waitAndRead`. */
  async healAndRead(): Promise<void> {
    this.nemesis.endAllFaults();
    this.mayAgreeWrongly = false;
    await this.waitAndRead();
  }

  // ---- Faults ----

  /** Blocks all messages between two groups. */
  partition(side: readonly NodeId[], otherSide: readonly NodeId[]): OngoingFault {
    return this.nemesis.partition(side, otherSide);
  }

  /** Crashes a replica and restarts it 20 ms later. */
  async restart(node: NodeId): Promise<void> {
    const crash = this.nemesis.crash(node);
    await this.sleep(20);
    crash.end();
  }
}

const isText = (text: unknown): boolean => typeof text === 'string' && text.length <= MAX_TEXT;
