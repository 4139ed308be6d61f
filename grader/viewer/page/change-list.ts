/** Lists what an event changed, from old to new, with the lines that did it. */
import {
  describeValues,
  isDecrease,
  listChangingLines,
} from '../../engine/parent/memory/describe-change.ts';
import type { Change } from '../../engine/parent/memory/list-changes.ts';
import type { Recording } from '../../engine/protocol/recording.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import type { PlacedChange } from '../run/memory-history.ts';
import { button, html } from './dom.ts';

/** Called with a search that finds a variable's changes. */
export type FollowVariable = (query: string) => void;

const MAX_CHANGES = 60;

export const createValues = (change: Change): HTMLElement =>
  html(
    'span',
    { class: isDecrease(change) ? 'decreased' : undefined },
    escapeControlChars(describeValues(change)),
  );

/** Creates the button that follows a variable. Its own name stands out from those of its owners. */
export function createPath(node: string, path: string, follow: FollowVariable): HTMLElement {
  const text = escapeControlChars(path);
  const [name = ''] = /[^.]*$/.exec(text.replace(/\.get\([^)]*\)$/, '')) ?? [];
  const start = text.lastIndexOf(name);
  const element = button('', () => follow(`${node} ${path}`), {
    class: 'variable',
    title: 'Step through its changes',
  });
  element.append(
    html('span', { class: 'owner' }, text.slice(0, start)),
    html('wbr'),
    text.slice(start),
  );
  return element;
}

export function createChangingLines(
  recording: Recording | undefined,
  change: Change,
): HTMLElement[] {
  const lines = recording ? listChangingLines(recording, change) : [];
  const share = lines.length > 1 ? ` (one of ${lines.length} lines)` : '';
  return lines.map(({ place, source }) =>
    html('span', { class: 'by', title: source }, `${place}${share} `, html('code', {}, source)),
  );
}

export function createChangeList(
  changes: readonly PlacedChange[],
  recording: Recording | undefined,
  follow: FollowVariable,
): HTMLElement {
  const items = changes
    .slice(0, MAX_CHANGES)
    .map((change) =>
      html(
        'li',
        {},
        html('span', {}, createPath(change.node, change.path, follow), ': ', createValues(change)),
        ...createChangingLines(recording, change),
      ),
    );
  const more = changes.length - items.length;
  const rest = more > 0 ? html('li', {}, `… and ${more} more, which are marked below`) : '';
  return html('ul', { class: 'changes' }, ...items, rest);
}
