type Handler = (...args: never[]) => void;
type AnyHandler = (a: unknown, b: unknown, c: unknown, d: unknown) => void;

/** Tells groups of rules what happens in a run, in the words of their lab: `W` has its events. */
export class Watchers<W extends { readonly [E in keyof W]?: Handler }> {
  readonly #all: readonly W[];
  readonly #handlers = new Map<keyof W, readonly Handler[]>();

  constructor(all: readonly W[]) {
    this.#all = all;
  }

  /** Calls the handlers of an event, in the order of the groups. */
  readonly notify: <E extends keyof W>(event: E, ...args: Parameters<NonNullable<W[E]>>) => void =
    // Four parameters and no list: this is called for every event of a run.
    ((event: keyof W, a: unknown, b: unknown, c: unknown, d: unknown): void => {
      const handlers = this.#handlers.get(event) ?? this.#collectHandlers(event);
      // oxlint-disable-next-line prefer-for-of -- an iterator costs more than most handlers
      for (let i = 0; i < handlers.length; i++) (handlers[i] as AnyHandler)(a, b, c, d);
    }) as never;

  /** Most events concern few groups, and there are many events. */
  #collectHandlers(event: keyof W): readonly Handler[] {
    const handlers: Handler[] = [];
    for (const one of this.#all) if (one[event]) handlers.push(one[event]);
    this.#handlers.set(event, handlers);
    return handlers;
  }
}
