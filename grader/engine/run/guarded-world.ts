import {
  World,
  type DatagramFilter,
  type Intervention,
  type InterventionKind,
  type TraceEvent,
  type WorldOptions,
} from '#harness';
import { NO_CHECKER, SCENARIO_CHECKER, type SetChecker } from './checkers.ts';

/** Far more stack frames than the course's code ever needs. */
const SPARE_FRAMES = 2000;

const recurse = (frames: number): number => (frames === 0 ? 0 : 1 + recurse(frames - 1));

/**
 * A simulator that keeps exceptions in the course's code from reaching the program. Monitors,
 * scenarios and filters run inside the program's calls, such as `env.net.send`. If their errors
 * propagated, the program would be blamed for them.
 */
export class GuardedWorld extends World {
  /** The first error thrown by the course's code. The run stops after that event. */
  graderError: { readonly error: unknown } | undefined;
  readonly #setChecker: SetChecker | undefined;
  #checker = NO_CHECKER;

  constructor({ observers = [], ...options }: WorldOptions, setChecker?: SetChecker) {
    super(options);
    this.#setChecker = setChecker;
    for (const observer of observers) this.addTracer(this.guard(observer));
  }

  /** Tells the watchdog whose code is running, until the enclosing guarded function returns. */
  setChecker(checker: number): void {
    // In this order, the two still agree if the program has used up the stack.
    this.#setChecker?.(checker);
    this.#checker = checker;
  }

  /** Wraps a function so that an exception stops the run and the call returns undefined. */
  guard<A, B, C, R>(callback: (a: A, b: B, c: C) => R): (a?: A, b?: B, c?: C) => R | undefined {
    return (a, b, c) => {
      const outerChecker = this.#checker;
      try {
        this.setChecker(SCENARIO_CHECKER);
        const result = callback(a as A, b as B, c as C);
        // Left unhandled, an async callback's rejection would be blamed on the running node.
        if (result instanceof Promise) result.catch((error: unknown) => this.#fail(error));
        return result;
      } catch (error) {
        // Check for free stack space. If the program has used it up, this call overflows, and the
        // error propagates to the program, which is the one at fault.
        recurse(SPARE_FRAMES);
        this.#fail(error);
        return undefined;
      } finally {
        this.setChecker(outerChecker);
      }
    };
  }

  #fail(error: unknown): void {
    this.graderError ??= { error };
    this.stop();
  }

  override observe(observer: (event: TraceEvent) => void): void {
    super.observe(this.guard(observer));
  }

  override intervene(kind: InterventionKind, match: DatagramFilter = {}): Intervention {
    const where = match.where && this.guard(match.where);
    return super.intervene(
      kind.kind === 'tamper' ? { ...kind, change: this.guard(kind.change) } : kind,
      where ? { ...match, where: (message, from, to) => where(message, from, to) ?? false } : match,
    );
  }
}
