/** Shows extended testing of a passing part (the "second look") in a box above the report. */
import type { EditorLab } from '../editor-data.ts';
import type { PageEvent, PageRequest, PageResult } from '../grading/page-grade.ts';
import type { GradeSelection } from '../text/commands.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';
import { button, find, html } from './elements.ts';
import type { Graded } from './results-state.ts';

export type Look = NonNullable<PageRequest['look']>;

/** Reads the last failing scenario and seed (stored as `7c-loss 189`), which are retried first. */
function readFoundSeed(storage: SafeStorage, lab: string): Record<string, number> {
  const [, scenario, seed] = /^(\S+) (\d+)$/.exec(storage.get(`found:${lab}`) ?? '') ?? [];
  return scenario ? { [scenario]: Number(seed) } : {};
}

export function saveFoundSeed(storage: SafeStorage, lab: string, { grade }: PageResult): void {
  const [row] = grade.rows;
  const text = row ? `${row.id} ${row.failure?.seed?.number}` : '';
  if (text !== (storage.get(`found:${lab}`) ?? '')) storage.set(`found:${lab}`, text);
}

/**
 * Chooses the parts to test after a grade and its recheck: those that have just started to pass,
 * and one in which the last look found a bug. Returns undefined if there are none.
 */
export function planLook(
  storage: SafeStorage,
  lab: EditorLab,
  selection: GradeSelection,
  results: readonly Graded[],
): Look | undefined {
  const earlier = readFoundSeed(storage, lab.id);
  const passing = results.flatMap(({ result }) => result.passingParts);
  const isDue = ({ id, scenarios, unscored }: EditorLab['parts'][number]): boolean => {
    const hadBug = [...scenarios, ...unscored].some((scenario) => scenario in earlier);
    const isSelected = id === (selection.part ?? id);
    return isSelected && passing.some((part) => part.id === id && (part.isNew || hadBug));
  };
  const parts = lab.parts.filter(isDue).map(({ id }) => id);
  return parts.length > 0 ? { parts, earlier, bases: results.at(-1)?.result.bases } : undefined;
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
