import type { Value } from '../../protocol/value-table.ts';

/** A preview gets no more entries once it has about this many characters. */
const PREVIEW_LENGTH = 76;
const MAX_LEAF_LENGTH = 100;
const MAX_ITEM_LENGTH = 48;
/** Matches a number such as a random timeout. */
const LONG_FRACTION = /^(-?[1-9]\d*\.\d{3})\d{2,}$/;

/** Shortens a long text, such as a string's value, in the middle. */
export function clipMiddle(text: string, maxLength = MAX_LEAF_LENGTH): string {
  const half = maxLength / 2;
  return text.length > maxLength ? `${text.slice(0, half)}…${text.slice(-half)}` : text;
}

const countItems = (count: number): string => `${count} item${count === 1 ? '' : 's'}`;

/** Formats a value for one line. It keeps an object's first fields, but a collection's end. */
export function previewCopy(value: Value, room = PREVIEW_LENGTH): string {
  const { kind, label, children, skipped } = value;
  if (kind === 'leaf') return clipMiddle(label.replace(LONG_FRACTION, '$1…'));

  const parts: string[] = [];
  for (const [name, child] of kind === 'object' ? children : [...children].toReversed()) {
    const left = room - `${label} {${parts.join(', ')}}`.length;
    if (left <= 0) break;
    const key = { object: `${name}: `, map: `${name} => `, list: '', set: '' }[kind];
    const text = previewCopy(child, left - key.length);
    parts.push(key + (child.kind === 'leaf' ? clipMiddle(text, MAX_ITEM_LENGTH) : text));
  }
  const rest = skipped + children.size - parts.length;
  if (rest > 0 && kind === 'object') parts.push('…');
  else if (rest > 0) parts.push(parts.length > 0 ? `… ${rest} earlier` : countItems(rest));

  const text = (kind === 'object' ? parts : parts.toReversed()).join(', ');
  return kind === 'list' ? `[${text}]` : `${label} {${text}}`.trimStart();
}
