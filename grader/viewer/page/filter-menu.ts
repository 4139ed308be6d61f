import { DEFAULT_FILTER, type RunFilter } from '../run/run-model.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { html } from './dom.ts';

/** Counts the settings that differ from the default and hide something. */
const countRestrictions = ({ hiddenNodes, hiddenKinds, from, to }: RunFilter): number =>
  hiddenNodes.size +
  [...hiddenKinds].filter((kind) => !DEFAULT_FILTER.hiddenKinds.has(kind)).length +
  Number(from > DEFAULT_FILTER.from || to < DEFAULT_FILTER.to);

/** A popover that filters the diagram by node, message kind and time range. */
export class FilterMenu {
  readonly #button = html('button', { type: 'button', popovertarget: 'filter' });
  readonly #body = html('div', { id: 'filter', class: 'menu', popover: true });
  readonly element = html('div', {}, this.#button, this.#body);
  readonly #viewerState: ViewerState;
  readonly #onChange: () => void;
  #runIndex = 0;

  constructor(viewerState: ViewerState, onChange: () => void) {
    this.#viewerState = viewerState;
    this.#onChange = onChange;
    this.#body.addEventListener('beforetoggle', ({ newState }) => {
      if (newState !== 'open') return;
      this.#fill();
      this.#body.style.setProperty('--top', `${this.#button.getBoundingClientRect().bottom}px`);
    });
  }

  update(): void {
    const { filter, runIndex } = this.#viewerState;
    // Each run has its own nodes and message kinds.
    if (runIndex !== this.#runIndex) this.#body.togglePopover(false);
    this.#runIndex = runIndex;
    const count = countRestrictions(filter);
    this.#button.textContent = count > 0 ? `Filter (${count} on)` : 'Filter';
    this.#button.classList.toggle('active', count > 0);
  }

  #change(part: Partial<RunFilter>): void {
    this.#viewerState.setFilter({ ...this.#viewerState.filter, ...part });
    this.#onChange();
  }

  /** Creates a checkbox for each name. Unchecking one hides that node or message kind. */
  #createChoices(
    title: string,
    names: readonly string[],
    field: 'hiddenNodes' | 'hiddenKinds',
  ): HTMLElement {
    const choices = names.map((name) => {
      const isShown = !this.#viewerState.filter[field].has(name);
      const box = html('input', { type: 'checkbox', checked: isShown });
      box.addEventListener('change', () => {
        const hidden = new Set(this.#viewerState.filter[field]);
        if (box.checked) hidden.delete(name);
        else hidden.add(name);
        this.#change({ [field]: hidden });
      });
      return html('label', {}, box, ` ${name}`);
    });
    return html('fieldset', {}, html('legend', {}, title), ...choices);
  }

  /** Creates the inputs for the time range, in ms. A blank input means no limit. */
  #createTimes(): HTMLElement {
    const { filter } = this.#viewerState;
    const createInput = (value: number, blank: number): HTMLInputElement =>
      html('input', { type: 'number', min: 0, value: value === blank ? '' : value });
    const start = createInput(filter.from, 0);
    const end = createInput(filter.to, Infinity);
    const problem = html('p', { role: 'status' });
    const apply = (): void => {
      const from = start.value === '' ? 0 : start.valueAsNumber;
      const to = end.value === '' ? Infinity : end.valueAsNumber;
      const isReversed = to < from;
      problem.textContent = isReversed
        ? 'The range ends before it starts, so it isn’t applied.'
        : '';
      for (const input of [start, end]) input.ariaInvalid = String(isReversed);
      if (!isReversed) this.#change({ from, to });
    };
    for (const input of [start, end]) input.addEventListener('change', apply);
    return html(
      'fieldset',
      {},
      html('legend', {}, 'Time'),
      html('label', {}, 'from ', start, ' ms'),
      html('label', {}, 'to ', end, ' ms'),
      problem,
    );
  }

  #fill(): void {
    const { allNodes, messageKinds } = this.#viewerState;
    this.#body.replaceChildren(
      this.#createChoices('Nodes', allNodes, 'hiddenNodes'),
      this.#createChoices('Messages', messageKinds, 'hiddenKinds'),
      this.#createTimes(),
      html('p', {}, 'A violation and its proof are always shown.'),
    );
  }
}
