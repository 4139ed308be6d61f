import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { LabView } from '../lab-view.ts';

/** The number of events between checkpoints. Other states are replayed from a checkpoint. */
const INTERVAL = 256;

/** Computes the cluster state at any event by applying the lab's `follow` function. */
export class StateHistory<S> {
  readonly #view: LabView<S>;
  readonly #moments: readonly TimelineEvent[];
  /** Checkpoints of the state at the start of each interval, computed on demand. */
  readonly #kept: S[];

  constructor(view: LabView<S>, moments: readonly TimelineEvent[]) {
    this.#view = view;
    this.#moments = moments;
    this.#kept = [view.initialState];
  }

  /** Returns the state after all events up to and including `moment`. */
  stateAfter(moment: number): S {
    const interval = Math.floor((moment + 1) / INTERVAL);
    while (this.#kept.length <= interval) {
      const next = this.#kept.length;
      this.#kept.push(this.#follow((next - 1) * INTERVAL, next * INTERVAL));
    }
    return this.#follow(interval * INTERVAL, moment + 1);
  }

  #follow(from: number, to: number): S {
    let state = this.#kept[from / INTERVAL] ?? this.#view.initialState;
    for (const { event } of this.#moments.slice(from, to)) state = this.#view.follow(state, event);
    return state;
  }
}
