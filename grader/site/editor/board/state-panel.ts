/** Shows one node's variables beside its disk, and marks what the last move changed. */
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import { button, html } from '../../../viewer/page/dom.ts';
import type { NodeState, Position, Variable } from '../../game/own/position.ts';

const TITLE = 'Memory and disk';

const hasChange = (state: NodeState | undefined): boolean =>
  Object.values(state ?? {}).some((variables) => variables.some(({ isChanged }) => isChanged));

const createDot = (): HTMLElement =>
  html('span', { class: 'dot', role: 'img', 'aria-label': 'changed' }, '●');

const createNote = (text: string): HTMLElement => html('p', { class: 'none' }, text);

export class StatePanel {
  readonly #choices = html('div', {
    class: 'choices',
    role: 'group',
    'aria-label': 'Node to show',
  });
  readonly #columns = html('div', {
    class: 'columns',
    role: 'group',
    'aria-label': TITLE,
    tabindex: 0,
  });
  readonly element = html(
    'details',
    { class: 'node-state', open: true },
    html('summary', {}, TITLE),
    this.#choices,
    this.#columns,
  );
  /** The folds that the player has opened or closed, by path. They are the same for every node. */
  readonly #folds = new Map<string, boolean>();
  #position: Position | undefined;
  #node = '';
  /** Until the player chooses a node, the panel follows the moves. */
  #isChosen = false;

  /** @param actor the node that the last move was about, if any */
  show(position: Position, actor: string | undefined): void {
    const { nodes, states } = position;
    const changed = [this.#node, ...nodes].filter((node) => hasChange(states[node]));
    const candidates = [...(this.#isChosen ? [] : [actor ?? '', ...changed]), this.#node, ...nodes];
    this.#node = candidates.find((node) => nodes.includes(node)) ?? '';
    this.#position = position;
    this.#draw();
  }

  #draw(): void {
    const { nodes = [], states = {}, down = [] } = this.#position ?? {};
    const node = this.#node;
    const { lasting = [], waiting = [], disk = [] } = states[node] ?? {};
    const focused = this.element.querySelector<HTMLElement>(':focus')?.dataset['path'];

    this.#choices.replaceChildren(
      ...nodes.map((name) => this.#createChoice(name, hasChange(states[name]))),
      html('small', {}, '● changed in the last move'),
    );

    const empty = down.includes(node)
      ? `Erased: ${node} is down.`
      : 'No variables of yours to show.';
    const memory = [
      ...this.#createRows(lasting, 'memory'),
      ...(waiting.length > 0 ? [createNote('Held by the latest waiting calls:')] : []),
      ...this.#createRows(waiting, 'waiting'),
    ];
    const createColumn = (name: string, rows: HTMLElement[], ifEmpty: string): HTMLElement =>
      html(
        'div',
        { class: `in-${name}` },
        html('h2', {}, `${node}’s ${name}`),
        ...(rows.length > 0 ? rows : [createNote(ifEmpty)]),
      );
    this.#columns.replaceChildren(
      createColumn('memory', memory, empty),
      createColumn('disk', this.#createRows(disk, 'disk'), 'Nothing saved.'),
    );

    for (const control of this.element.querySelectorAll<HTMLElement>('[data-path]'))
      if (control.dataset['path'] === focused) control.focus({ preventScroll: true });
  }

  #createChoice(node: string, isChanged: boolean): HTMLElement {
    const choose = (): void => {
      this.#node = node;
      this.#isChosen = true;
      this.#draw();
    };
    const choice = button(node, choose, {
      'data-path': node,
      'aria-pressed': String(node === this.#node),
    });
    if (isChanged) choice.append(createDot());
    return choice;
  }

  #createRows(variables: readonly Variable[], parent: string): HTMLElement[] {
    return variables.map((variable, i) => {
      const namesakes = variables.slice(0, i).filter(({ name }) => name === variable.name);
      return this.#createRow(variable, `${parent}/${variable.name}${'+'.repeat(namesakes.length)}`);
    });
  }

  #createRow(variable: Variable, path: string): HTMLElement {
    const { name, text, isChanged, isOpen, skipped, children } = variable;
    const line = [
      isChanged ? createDot() : '',
      html('b', {}, escapeControlChars(name)),
      html('span', { class: 'value' }, ` = ${escapeControlChars(text)}`),
    ];
    const attributes = { class: isChanged ? 'changed' : undefined };
    if (children.length === 0) return html('p', attributes, ...line);

    const summary = html('summary', { ...attributes, 'data-path': path }, ...line);
    const body = html('div');
    const fold = html('details', { open: this.#folds.get(path) ?? isOpen }, summary, body);
    const fill = (): void =>
      body.replaceChildren(
        skipped > 0 ? createNote(`… ${skipped} earlier`) : '',
        ...this.#createRows(children, path),
      );
    if (fold.open) fill();
    summary.addEventListener('click', () => {
      this.#folds.set(path, !fold.open);
      fill();
    });
    return fold;
  }
}
