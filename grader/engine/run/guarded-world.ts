import {
  World,
  type DatagramFilter,
  type Intervention,
  type InterventionKind,
  type TraceEvent,
  type WorldOptions,
} from '#harness';

/** Far more than our own code ever needs. */
const SPARE_FRAMES = 2000;

const descend = (frames: number): number => (frames === 0 ? 0 : 1 + descend(frames - 1));

/**
 * A world in which an exception of the course's code never reaches a program. Monitors, stories and
 * their filters run inside `env.net.send` and its like: the program would seem to have thrown.
 */
export class GuardedWorld extends World {
  /** What our code threw first. The run ends after that event, and nobody is to blame for it. */
  ownError: { readonly error: unknown } | undefined;

  constructor({ observers = [], ...options }: WorldOptions) {
    super(options);
    for (const observer of observers) this.observe(observer);
  }

  /** The same function, which returns undefined instead of throwing. */
  guard<A, B, C, R>(ours: (a: A, b: B, c: C) => R): (a?: A, b?: B, c?: C) => R | undefined {
    return (a, b, c) => {
      try {
        const result = ours(a as A, b as B, c as C);
        // Left unhandled, an async callback's rejection would be blamed on the running node.
        if (result instanceof Promise) result.catch((error: unknown) => this.#fail(error));
        return result;
      } catch (error) {
        // If it is the program that has used up the stack, this throws at the program.
        descend(SPARE_FRAMES);
        this.#fail(error);
        return undefined;
      }
    };
  }

  #fail(error: unknown): void {
    this.ownError ??= { error };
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
