import type { RunDocument } from '../run-document.ts';
import { NO_FILTER } from '../run/run-model.ts';
import type { Found } from '../run/search.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { button, html } from './dom.ts';
import { FilterMenu } from './filter-menu.ts';

/** Callbacks into the viewer. `zoom` takes a positive step to zoom out, negative to zoom in. */
type ToolbarCommands = {
  readonly showHelp: () => void;
  /** Moves the focus to the diagram, so that its keyboard shortcuts work. */
  readonly focusRun: () => void;
  readonly zoom: (by: number) => void;
  /** Called when a new search has found a variable. */
  readonly showMemory: () => void;
};

function describeMatches({ rows, hiddenCount }: Found, row: number): string {
  const place = rows.indexOf(row) + 1;
  const shown = place > 0 ? `${place} of ${rows.length}` : `${rows.length} found`;
  if (hiddenCount === 0) return rows.length > 0 ? shown : 'not found';
  const hidden = `the filter hides ${hiddenCount}`;
  if (rows.length > 0) return `${shown}, and ${hidden} more`;
  return `${hidden} ${hiddenCount === 1 ? 'match' : 'matches'}`;
}

/** The controls for choosing a run, filtering, searching and zooming. */
export class Toolbar {
  readonly element: HTMLElement;
  readonly #viewerState: ViewerState;
  readonly #onChange: () => void;
  readonly #input = html('input', {
    type: 'search',
    placeholder: 'Search, or name a variable',
    'aria-label': 'Search',
    title: 'Press Enter to search, then n for the next result or N for the previous one',
  });
  readonly #found = html('span', { class: 'found', role: 'status' });
  readonly #runs: readonly HTMLButtonElement[];
  readonly #past: HTMLButtonElement;
  readonly #filter: FilterMenu;
  readonly #showAll: HTMLButtonElement;
  readonly #showMemory: () => void;
  #query: string | undefined;

  constructor(
    { runs }: RunDocument,
    viewerState: ViewerState,
    onChange: () => void,
    { showHelp, focusRun, zoom, showMemory }: ToolbarCommands,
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
    this.#showMemory = showMemory;
    this.#showAll = button('Show all', () => {
      viewerState.setFilter(NO_FILTER);
      if (!viewerState.found?.rows.includes(viewerState.row)) viewerState.moveToMatch(1);
      onChange();
      focusRun();
    });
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
      this.#showAll,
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
    const viewerState = this.#viewerState;
    viewerState.search(this.#input.value);
    viewerState.moveToMatch(direction);
    const { found, followedChanges } = viewerState;
    if (found?.query !== this.#query && followedChanges.length > 0) this.#showMemory();
    this.#onChange();
  }

  update(): void {
    const { runIndex, row, found } = this.#viewerState;
    this.#found.textContent = found ? describeMatches(found, row) : '';
    this.#showAll.hidden = !found?.hiddenCount;
    // Selecting a variable is a search too.
    if (found?.query !== this.#query) this.#input.value = found?.query ?? '';
    this.#query = found?.query;
    for (const [i, one] of this.#runs.entries())
      one.setAttribute('aria-pressed', String(i === runIndex));
    this.#past.hidden = !this.#viewerState.isWhole;
    this.#filter.update();
    this.#past.setAttribute('aria-pressed', String(this.#viewerState.isPastShown));
  }
}
