/** Lists the changes of the variable that the reader follows, and steps through them. */
import type { TimelineLabels } from '#harness';
import { isDecrease } from '../../engine/parent/memory/describe-change.ts';
import { DISK } from '../../engine/parent/memory/list-variables.ts';
import { describeCoverage } from '../../engine/protocol/memory.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { describeMoment } from '../run/describe-row.ts';
import type { PlacedChange } from '../run/memory-history.ts';
import { lastMoment } from '../run/navigation.ts';
import type { ViewerState } from '../run/viewer-state.ts';
import { createChangingLines, createValues } from './change-list.ts';
import { button, html } from './dom.ts';

/** The list has this many changes at a time, around the selected one. */
const PAGE_SIZE = 300;

const count = (number: number, noun: string): string =>
  `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

/** Returns the part of a path from the variable that was asked for, or from its last name. */
function shortenPath(path: string, query: string): string {
  const name = /[^. ]*$/.exec(query)?.[0] ?? '';
  const owner = path.slice(0, path.lastIndexOf(name));
  // The key tells apart the fields of a map's values, such as each follower's matchIndex.
  const key = /(\.get\(|\[|\.\w+\d\.).*$/.exec(owner)?.[0] ?? '';
  const shortened = (key + path.slice(owner.length)).replace(/^\./, '');
  // A cell often has the same name as the variable that is saved in it.
  return owner.startsWith(`${DISK}.`) ? `${shortened} on disk` : shortened;
}

export class VariableHistory {
  readonly #title = html('h2');
  readonly #list = html('ol');
  readonly #current = html('div', { class: 'current' });
  readonly element: HTMLElement;
  readonly #viewerState: ViewerState;
  readonly #labels: TimelineLabels;
  readonly #onChange: () => void;
  #listed: { readonly changes: readonly PlacedChange[]; readonly first: number } | undefined;

  constructor(viewerState: ViewerState, labels: TimelineLabels, onChange: () => void) {
    this.#viewerState = viewerState;
    this.#labels = labels;
    this.#onChange = onChange;
    const createButton = (text: string, title: string, act: () => void): HTMLElement =>
      button(text, () => (act(), onChange()), { title, 'aria-label': title });
    const top = html(
      'div',
      { class: 'top' },
      this.#title,
      createButton('◂', 'Previous change (N)', () => viewerState.moveToChange(-1)),
      createButton('▸', 'Next change (n)', () => viewerState.moveToChange(1)),
      createButton('×', 'Stop following', () => viewerState.search('')),
    );
    this.element = html('div', { class: 'history' }, top, this.#list, this.#current);
  }

  update(): void {
    const { found, run, row, recording, followedChanges } = this.#viewerState;
    const changes = found?.changes;
    this.element.hidden = !changes;
    if (!found || !changes) return;

    const selected = lastMoment(run, row);
    const latest = changes.findLastIndex(({ moment }) => moment <= selected);
    const page = Math.round(latest / (PAGE_SIZE / 3));
    const first = Math.max(0, (page * PAGE_SIZE) / 3 - PAGE_SIZE / 2);
    if (changes !== this.#listed?.changes || first !== this.#listed.first)
      this.#fill(found.query, changes, first);

    for (const [i, item] of [...this.#list.children].entries()) {
      const isSelected = followedChanges.includes(changes[first + i] as PlacedChange);
      item.firstElementChild?.setAttribute('aria-current', String(isSelected));
      item.classList.toggle('later', first + i > latest);
    }
    this.#current.replaceChildren(
      ...followedChanges.slice(0, 1).flatMap((change) => createChangingLines(recording, change)),
    );
    const item = this.#list.children[Math.max(0, latest - first)] as HTMLElement | undefined;
    this.#list.scrollTop = (item?.offsetTop ?? 0) - this.#list.clientHeight / 2 + 10;
  }

  #fill(query: string, changes: readonly PlacedChange[], first: number): void {
    this.#listed = { changes, first };
    const { memory } = this.#viewerState.memory;
    const decreases = changes.filter(isDecrease).length;
    const shown = changes.slice(first, first + PAGE_SIZE);
    const facts = [
      count(changes.length, 'change'),
      decreases > 0 && count(decreases, 'decrease'),
      memory &&
        (memory.from > 0 || memory.to !== undefined) &&
        `memory ${describeCoverage(memory)}`,
      shown.length < changes.length && `${first + 1} to ${first + shown.length} listed`,
    ];
    const name = html('code', {}, escapeControlChars(query));
    this.#title.replaceChildren(name, html('span', {}, ` ${facts.filter(Boolean).join(', ')}`));

    const isOnePath = changes.every(({ path }) => query.endsWith(path));
    this.#list.replaceChildren(
      ...shown.map((change) =>
        this.#createItem(change, isOnePath ? '' : shortenPath(change.path, query)),
      ),
    );
  }

  #createItem(change: PlacedChange, name: string): HTMLElement {
    const viewerState = this.#viewerState;
    const moment = viewerState.run.moments[change.moment];
    const event = moment ? describeMoment(moment, this.#labels) : '';
    const select = (): void => {
      viewerState.showMoment(change.moment);
      this.#onChange();
    };
    const item = button('', select, { title: `${change.path}\n${event}` });
    item.append(
      html('span', { class: 'at' }, moment?.event.at.toFixed(1) ?? ''),
      html('b', {}, change.node),
      html('span', {}, name && `${escapeControlChars(name)}: `, createValues(change)),
    );
    return html('li', {}, item);
  }
}
