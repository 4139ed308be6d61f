type Handler = (...args: never[]) => void;
type AnyHandler = (a: unknown, b: unknown, c: unknown, d: unknown) => void;

/** Dispatches a lab's events to groups of rule checks. `W` maps event names to handler types. */
export class Watchers<W extends { readonly [E in keyof W]?: Handler }> {
  readonly #groups: readonly W[];
  readonly #handlers = new Map<keyof W, readonly Handler[]>();

  constructor(groups: readonly W[]) {
    this.#groups = groups;
  }

  /** Calls each group's handler for an event, in order. */
  readonly notify: <E extends keyof W>(event: E, ...args: Parameters<NonNullable<W[E]>>) => void =
    // This is a hot path, so it uses four fixed parameters instead of a rest array.
    ((event: keyof W, a: unknown, b: unknown, c: unknown, d: unknown): void => {
      const handlers = this.#handlers.get(event) ?? this.#collectHandlers(event);
      // oxlint-disable-next-line prefer-for-of -- an iterator costs more than most handlers
      for (let i = 0; i < handlers.length; i++) (handlers[i] as AnyHandler)(a, b, c, d);
    }) as never;

  /** Caches the handlers for an event, since most groups ignore most events. */
  #collectHandlers(event: keyof W): readonly Handler[] {
    const handlers: Handler[] = [];
    for (const group of this.#groups) if (group[event]) handlers.push(group[event]);
    this.#handlers.set(event, handlers);
    return handlers;
  }
}
