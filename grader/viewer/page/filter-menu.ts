import type { RunFilter } from '../run/run-model.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { html } from './dom.ts';

/** A drop-down menu that filters the diagram by node, message kind and time range. */
export class FilterMenu {
  readonly element: HTMLDetailsElement;
  readonly #body = html('div', { class: 'menu' });
  readonly #viewerState: ViewerState;
  readonly #onChange: () => void;

  constructor(viewerState: ViewerState, onChange: () => void) {
    this.#viewerState = viewerState;
    this.#onChange = onChange;
    const summary = html('summary', {}, 'Filter');
    this.element = html('details', { class: 'filter' }, summary, this.#body);
    this.element.addEventListener('toggle', () => this.#fill());
    this.element.addEventListener('keydown', ({ key }) => {
      if (key !== 'Escape') return;
      this.element.open = false;
      summary.focus();
    });
  }

  close(): void {
    this.element.open = false;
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

  /** Creates an input for one end of the time range, in ms. A blank input means no limit. */
  #createTime(field: 'from' | 'to', empty: number): HTMLElement {
    const value = this.#viewerState.filter[field];
    const input = html('input', { type: 'number', min: 0, value: value === empty ? '' : value });
    input.addEventListener('change', () =>
      this.#change({ [field]: input.value === '' ? empty : input.valueAsNumber }),
    );
    return html('label', {}, `${field} `, input, ' ms');
  }

  #fill(): void {
    if (!this.element.open) return;
    const { allNodes, messageKinds } = this.#viewerState;
    this.#body.replaceChildren(
      this.#createChoices('Nodes', allNodes, 'hiddenNodes'),
      this.#createChoices('Messages', messageKinds, 'hiddenKinds'),
      html(
        'fieldset',
        {},
        html('legend', {}, 'Time'),
        this.#createTime('from', 0),
        this.#createTime('to', Infinity),
      ),
    );
  }
}
