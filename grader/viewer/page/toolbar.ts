import type { RunDocument } from '../run-document.ts';
import type { RunReading } from '../run/run-reading.ts';
import { button, html } from './dom.ts';
import { FilterMenu } from './filter-menu.ts';

/** What the toolbar cannot do itself. `zoom`: out by so many steps, or in. */
type ToolbarCommands = {
  readonly showHelp: () => void;
  /** From the toolbar to the events, where the keys are for them. */
  readonly focusRun: () => void;
  readonly zoom: (by: number) => void;
};

/** Which run is shown, and which part of it. */
export class Toolbar {
  readonly element: HTMLElement;
  readonly #reading: RunReading;
  readonly #onChange: () => void;
  readonly #input = html('input', {
    type: 'search',
    placeholder: 'Search',
    'aria-label': 'Search',
    title: 'Press Enter to search, then n for the next result or N for the previous one',
  });
  readonly #found = html('span', { class: 'found', role: 'status' });
  readonly #runs: readonly HTMLButtonElement[];
  readonly #past: HTMLButtonElement;
  readonly #filter: FilterMenu;
  #shownRun = 0;

  constructor(
    { runs }: RunDocument,
    reading: RunReading,
    onChange: () => void,
    { showHelp, focusRun, zoom }: ToolbarCommands,
  ) {
    this.#reading = reading;
    this.#onChange = onChange;
    const does = (change: () => void) => (): void => {
      change();
      onChange();
    };
    this.#runs = runs.map(({ name }, index) =>
      button(
        name,
        does(() => reading.openRun(index)),
      ),
    );
    this.#past = button(
      'Show causal past',
      does(() => (reading.isPastShown = !reading.isPastShown)),
    );
    this.#filter = new FilterMenu(reading, onChange);
    this.#input.addEventListener('keydown', ({ key, shiftKey }) => {
      if (key === 'Enter') this.search(shiftKey ? -1 : 1);
      if (key === 'Enter' || key === 'Escape') focusRun();
    });
    this.element = html(
      'div',
      { class: 'toolbar' },
      ...(runs.length > 1 ? this.#runs : []),
      this.#past,
      this.#filter.element,
      this.#input,
      this.#found,
      button('−', () => zoom(1), { 'aria-label': 'Zoom out' }),
      button('+', () => zoom(-1), { 'aria-label': 'Zoom in' }),
      button('Help', showHelp),
      html('span', { class: 'hint' }, '↑ ↓ move between events, p steps through the proof'),
    );
  }

  focusSearch(): void {
    this.#input.focus();
    this.#input.select();
  }

  search(direction: 1 | -1): void {
    if (this.#input.value === '') return;
    const rows = this.#reading.search(this.#input.value, direction);
    const place = rows.indexOf(this.#reading.row) + 1;
    this.#found.textContent = rows.length === 0 ? 'not found' : `${place} of ${rows.length}`;
    this.#onChange();
  }

  update(): void {
    const { runIndex } = this.#reading;
    if (runIndex !== this.#shownRun) {
      // Another run has other nodes and messages, and other rows that were found.
      this.#filter.close();
      this.#found.textContent = '';
      this.#shownRun = runIndex;
    }
    for (const [i, one] of this.#runs.entries())
      one.setAttribute('aria-pressed', String(i === runIndex));
    this.#past.setAttribute('aria-pressed', String(this.#reading.isPastShown));
  }
}
