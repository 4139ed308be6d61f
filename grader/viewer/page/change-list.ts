/** Lists what an event changed, from old to new, with the lines that did it. */
import {
  describeValues,
  isDecrease,
  listChangingLines,
} from '../../engine/parent/evidence/memory/describe-change.ts';
import type { Change } from '../../engine/parent/evidence/memory/list-changes.ts';
import type { Recording } from '../../engine/protocol/recording.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import type { PlacedChange } from '../run/memory-history.ts';
import { button, html } from './dom.ts';
import { rememberFold, type PanelMemory } from './panel-memory.ts';

/** Called with a search that finds a variable's changes. */
export type FollowVariable = (query: string) => void;

const MAX_CHANGES = 6;

export const createValues = (change: Change): HTMLElement =>
  html(
    'span',
    { class: isDecrease(change) ? 'decreased' : undefined },
    escapeControlChars(describeValues(change)),
  );

export const createPath = (node: string, path: string, follow: FollowVariable): HTMLElement =>
  button(escapeControlChars(path), () => follow(`${node} ${path}`), {
    class: 'name',
    title: 'Step through its changes',
  });

export const createChangingLines = (
  recording: Recording | undefined,
  change: Change,
): HTMLElement[] =>
  (recording ? listChangingLines(recording, change) : []).map(({ place, source }) =>
    html(
      'p',
      { class: 'by' },
      html('span', { class: 'place' }, place),
      ' ',
      html('code', {}, source),
    ),
  );

export class ChangeList {
  readonly #follow: FollowVariable;
  readonly #panels: PanelMemory;

  constructor(follow: FollowVariable, panels: PanelMemory) {
    this.#follow = follow;
    this.#panels = panels;
  }

  create(changes: readonly PlacedChange[], recording: Recording | undefined): HTMLElement[] {
    const items = changes.map((change, i) => {
      // One line often makes several changes. It follows the last of them.
      const isLast = JSON.stringify(change.lines) !== JSON.stringify(changes[i + 1]?.lines);
      const path = createPath(change.node, change.path, this.#follow);
      const lines = isLast || i === MAX_CHANGES - 1 ? createChangingLines(recording, change) : [];
      return html('li', {}, path, ': ', createValues(change), ...lines);
    });
    const list = html('ul', { class: 'changes' }, ...items.slice(0, MAX_CHANGES));
    const rest = items.slice(MAX_CHANGES);
    if (rest.length === 0) return [list];

    const title = html('summary', {}, `${rest.length} more`);
    const fold = html('details', {}, title, html('ul', { class: 'changes' }, ...rest));
    return [list, rememberFold(fold, 'more-changes', this.#panels)];
  }
}
