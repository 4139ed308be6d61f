import type { RunDocument } from '../run-document.ts';
import type { RunModel } from '../run/run-model.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { button, html } from './dom.ts';
import { FilterMenu } from './filter-menu.ts';

/** Callbacks into the viewer. `zoom` takes a positive step to zoom out, negative to zoom in. */
type ToolbarCommands = {
  readonly showHelp: () => void;
  /** Moves the focus to the diagram, so that its keyboard shortcuts work. */
  readonly focusRun: () => void;
  readonly zoom: (by: number) => void;
};

/** The controls for choosing a run, filtering, searching and zooming. */
export class Toolbar {
  readonly element: HTMLElement;
  readonly #viewerState: ViewerState;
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
  #searched: RunModel | undefined;

  constructor(
    { runs }: RunDocument,
    viewerState: ViewerState,
    onChange: () => void,
    { showHelp, focusRun, zoom }: ToolbarCommands,
  ) {
    this.#viewerState = viewerState;
    this.#onChange = onChange;
    const does = (change: () => void) => (): void => {
      change();
      onChange();
    };
    this.#runs = runs.map(({ name }, index) =>
      button(
        name,
        does(() => viewerState.openRun(index)),
      ),
    );
    this.#past = button(
      'Show causal past',
      does(() => (viewerState.isPastShown = !viewerState.isPastShown)),
    );
    this.#filter = new FilterMenu(viewerState, onChange);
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
    const rows = this.#viewerState.search(this.#input.value, direction);
    this.#searched = this.#viewerState.run;
    const place = rows.indexOf(this.#viewerState.row) + 1;
    this.#found.textContent = rows.length === 0 ? 'not found' : `${place} of ${rows.length}`;
    this.#onChange();
  }

  update(): void {
    const { runIndex, run } = this.#viewerState;
    if (run !== this.#searched) this.#found.textContent = '';
    for (const [i, one] of this.#runs.entries())
      one.setAttribute('aria-pressed', String(i === runIndex));
    this.#past.hidden = !this.#viewerState.isWhole;
    this.#filter.update();
    this.#past.setAttribute('aria-pressed', String(this.#viewerState.isPastShown));
  }
}
