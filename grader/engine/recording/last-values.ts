import type { SiteVisit } from './recording.ts';

type Execution = NonNullable<SiteVisit['latest']>;

const MAX_PREVIEWS_PER_SITE = 20_000;
const MAX_EXCEPTIONS = 100;

/**
 * Takes a snapshot of each probe's latest values when an exception is thrown. The simulator doesn't
 * notice a rejected promise right away, and by then the values may have been overwritten.
 */
export class LastValues {
  readonly #bySite = new Map<number, Execution>();
  readonly #byStack = new Map<string, ReadonlyMap<number, Execution>>();
  #order = 0;

  /** @param count how often the site has run in this turn */
  add(site: number, count: number, preview: () => string[]): void {
    const values = count <= MAX_PREVIEWS_PER_SITE ? preview() : [];
    this.#bySite.set(site, { order: this.#order++, values });
  }

  /** Takes a snapshot for the first exception with this stack. */
  save(stack: string): void {
    if (!this.#byStack.has(stack) && this.#byStack.size < MAX_EXCEPTIONS)
      this.#byStack.set(stack, new Map(this.#bySite));
  }

  find(stack: string): ReadonlyMap<number, Execution> | undefined {
    return this.#byStack.get(stack);
  }
}
