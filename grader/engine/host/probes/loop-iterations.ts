/**
 * Remembers which values of one call belong to the same iteration of a loop, so that a report never
 * mixes two. An iteration ends when one of its sites runs again.
 */
import type { Preview } from './call-tree.ts';

type Execution = {
  readonly site: number;
  readonly preview: Preview;
  /** Its index in `#current`. */
  readonly position: number;
  /** Set once its iteration has ended. */
  iteration?: { readonly number: number; readonly executions: readonly Execution[] };
};

export class LoopIterations {
  /** What has run so far, without the iterations that have ended. */
  readonly #current: Execution[] = [];
  readonly #lastBySite = new Map<number, Execution>();
  #endedCount = 0;

  add(site: number, preview: Preview): void {
    const previous = this.#lastBySite.get(site);
    if (previous && !previous.iteration) {
      const executions = this.#current.splice(previous.position);
      const iteration = { number: this.#endedCount++, executions };
      for (const execution of executions) execution.iteration = iteration;
    }
    const execution = { site, preview, position: this.#current.length };
    this.#current.push(execution);
    this.#lastBySite.set(site, execution);
  }

  /**
   * Returns each site's `SiteVisit.iterations`, or nothing if no site ran twice. An iteration is
   * kept if it was the last one to reach some site.
   */
  listValues(): [site: number, values: (string | null)[]][] {
    if (this.#endedCount === 0) return [];
    const ended = new Set(
      [...this.#lastBySite.values()].flatMap(({ iteration }) => iteration ?? []),
    );
    const kept = [...ended].toSorted((a, b) => a.number - b.number);
    const bySite = [...kept.map(({ executions }) => executions), this.#current].map(
      (executions) => new Map(executions.map(({ site, preview = '' }) => [site, preview])),
    );
    return [...this.#lastBySite.keys()].map((site) => [
      site,
      bySite.map((previews) => {
        const preview = previews.get(site) ?? null;
        return typeof preview === 'function' ? preview() : preview;
      }),
    ]);
  }
}
