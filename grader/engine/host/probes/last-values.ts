import type { Call } from './code-probes.ts';
import type { SiteVisit } from '../../protocol/recording.ts';

type Latest = NonNullable<SiteVisit['latest']>;
type Visit = { readonly site: number; latest?: Latest };
type Execution = Latest & { readonly visit: Visit };

const MAX_PREVIEWS_PER_SITE = 20_000;
const MAX_EXCEPTIONS = 100;

/**
 * Takes a snapshot of each probe's latest values when an exception is thrown. The simulator doesn't
 * notice a rejected promise right away, and by then the values may have been overwritten.
 */
export class LastValues {
  readonly #bySite = new Map<number, Execution>();
  readonly #counts = new Map<number, number>();
  readonly #byStack = new Map<string, readonly Execution[]>();
  #order = 0;

  add(visit: Visit, call: Call | undefined, preview: () => string[]): void {
    const count = (this.#counts.get(visit.site) ?? 0) + 1;
    this.#counts.set(visit.site, count);
    const values = count <= MAX_PREVIEWS_PER_SITE ? preview() : [];
    this.#bySite.set(visit.site, { visit, call: call?.id ?? 0, order: this.#order++, values });
  }

  /** Takes a snapshot for the first exception with this stack. */
  save(stack: string): void {
    if (!this.#byStack.has(stack) && this.#byStack.size < MAX_EXCEPTIONS)
      this.#byStack.set(stack, [...this.#bySite.values()]);
  }

  find(stack: string): readonly Execution[] | undefined {
    return this.#byStack.get(stack);
  }
}
