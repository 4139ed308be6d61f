/** Shows extended testing of a passing part (the "second look") in a box above the report. */
import type { PageEvent, PageRequest, PageResult } from '../grading/page-grade.ts';
import type { SafeStorage } from '../work/safe-storage.ts';
import { button, find, html } from './elements.ts';

type Look = NonNullable<PageRequest['look']>;

/** Reads the last failing scenario and seed (stored as `7c-loss 189`), which are retried first. */
export function readFoundSeed(storage: SafeStorage, lab: string): Record<string, number> {
  const [, scenario, seed] = /^(\S+) (\d+)$/.exec(storage.get(`found:${lab}`) ?? '') ?? [];
  return scenario ? { [scenario]: Number(seed) } : {};
}

export function saveFoundSeed(storage: SafeStorage, lab: string, { grade }: PageResult): void {
  const [row] = grade.rows;
  const text = row ? `${row.id} ${row.failure?.seed?.number}` : '';
  if (text !== (storage.get(`found:${lab}`) ?? '')) storage.set(`found:${lab}`, text);
}

export class LookBox {
  readonly #box = html('section', { class: 'second-look' });
  readonly #runs = html('span', { class: 'dim' });
  readonly #title: HTMLElement;

  constructor({ parts }: Look) {
    const name = `part${parts.length > 1 ? 's' : ''} ${parts.join(', ')}`;
    this.#title = html('b', { role: 'status' }, `A second look at ${name}`);
    this.#box.append(html('p', {}, this.#title, this.#runs));
    find('report').querySelector('.second-look')?.remove();
    find('report').querySelector(':scope > .offers')?.after(this.#box);
  }

  showEvent(event: PageEvent): void {
    if (event.type === 'hunted') this.#runs.textContent = ` · runs so far: ${event.runs}`;
  }

  /** @param content the report, or undefined to remove the box because testing didn't finish */
  finish(
    content: readonly HTMLElement[] | undefined,
    hasFound: boolean,
    keepSearching: () => void,
  ): void {
    if (!content) return this.#box.remove();
    this.#runs.remove();
    this.#box.classList.toggle('found', hasFound);
    if (hasFound) this.#title.append(' found a bug. Your score is not affected.');
    else
      this.#title.after(' ', button('Search until I stop it', keepSearching, { class: 'inline' }));
    this.#box.append(...content);
  }
}
