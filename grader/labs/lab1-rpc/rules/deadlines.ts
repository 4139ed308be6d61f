/** Liveness checks: conditions that must hold after a long enough calm period. */
import type { Millis, NodeId } from '#harness';
import type { WorldFacts } from '../../../kit/facts.ts';
import type { MonitorContext } from '../../../kit/monitor.ts';
import type { NodeState } from './node-state.ts';
import { ROUNDING_ERROR } from './rounding-error.ts';
import type { RunWatcher } from './run-watcher.ts';

/** The time limit in ms for answering a call in a calm period, while its two nodes are up. */
export const ANSWER_DEADLINE = 4_000;

export type DeadlineCheck = {
  readonly since: Millis;
  readonly nodes: readonly [client: NodeId, server: NodeId];
  /** Returns true once the condition holds or no longer applies. */
  readonly isMet: () => boolean;
  /** Called if the deadline passes. `since` is the start of the calm period. */
  readonly reportMissed: (since: Millis) => void;
};

type Clock = Pick<MonitorContext, 'now' | 'after'>;

export class DeadlineChecks {
  readonly #world: WorldFacts<NodeState>;
  readonly #clock: Clock;
  #open = new Set<DeadlineCheck>();
  /** The checks that already have a timer running. */
  readonly #waiting = new Set<DeadlineCheck>();

  constructor(world: WorldFacts<NodeState>, clock: Clock) {
    this.#world = world;
    this.#clock = clock;
  }

  /** Reruns the checks whenever a calm period may have begun. */
  readonly watcher: RunWatcher = {
    onCalm: () => this.#recheckAll(),
    onAwake: () => this.#recheckAll(),
  };

  add(check: DeadlineCheck): void {
    this.#open.add(check);
    this.#check(check);
  }

  #recheckAll(): void {
    for (const check of this.#open) this.#check(check);
  }

  /** Returns when the two nodes' calm period began, or undefined if they aren't in one. */
  #undisturbedSince({ since, nodes }: DeadlineCheck): Millis | undefined {
    const world = this.#world;
    const both = nodes.map((id) => world.node(id));
    if (world.calmSince === undefined || !both.every(({ isAwake }) => isAwake)) return undefined;
    const lastLoss = world.lastCutBetween(...nodes) ?? 0;
    return Math.max(since, world.calmSince, lastLoss, ...both.map(({ awakeSince }) => awakeSince));
  }

  #check(check: DeadlineCheck): void {
    if (check.isMet()) this.#open.delete(check);
    else if (!this.#waiting.has(check)) {
      const since = this.#undisturbedSince(check);
      if (since === undefined) return;
      const left = since + ANSWER_DEADLINE - this.#clock.now();
      if (left < ROUNDING_ERROR) return this.#reportMissed(check, since);
      this.#waiting.add(check);
      this.#clock.after(left, () => {
        this.#waiting.delete(check);
        this.#check(check);
      });
    }
  }

  #reportMissed(check: DeadlineCheck, since: Millis): void {
    this.#open.delete(check);
    check.reportMissed(since);
  }
}
