/** Turns a copy of a node's values into text, and marks what differs from the copy before it. */
import type { Variable } from '../position.ts';
import type { Copy } from './copy-memory.ts';
import { isObject } from './node-heap.ts';

/** A preview gets no more entries once it has about this many characters. */
const PREVIEW_LENGTH = 76;
const FEW_FIELDS = 3;

const resolve = (copy: Copy): Copy => copy.original ?? copy;

/** Formats a value for one line. It keeps an object's first fields, but a collection's end. */
function preview(copy: Copy, room = PREVIEW_LENGTH, outer: readonly unknown[] = []): string {
  const { kind, label, children, skipped, isCode } = resolve(copy);
  if (kind === 'leaf' || isCode) return label || '{…}';
  const isReference = kind === 'object' && label !== '' && copy.original;
  if (isReference || outer.includes(copy.value)) return `${label} {…}`.trimStart();

  const parts: string[] = [];
  for (const child of kind === 'object' ? children : children.toReversed()) {
    const left = room - `${label} {${parts.join(', ')}}`.length;
    if (left <= 0) break;
    const key = { object: `${child.name}: `, map: `${child.name} => `, list: '', set: '' }[kind];
    parts.push(key + preview(child, left - key.length, [...outer, copy.value]));
  }
  const rest = skipped + children.length - parts.length;
  if (rest > 0) parts.push(kind === 'object' ? '…' : countItems(rest, parts.length > 0));

  const text = (kind === 'object' ? parts : parts.toReversed()).join(', ');
  return kind === 'list' ? `[${text}]` : `${label} {${text}}`.trimStart();
}

const countItems = (count: number, isPartial: boolean): string =>
  isPartial ? `… ${count} earlier` : `${count} item${count === 1 ? '' : 's'}`;

/** Finds what a value was before the move. An object that has only moved in a list is the same. */
function findEarlier(copy: Copy, earlier: readonly Copy[], kind: Copy['kind']): Copy | undefined {
  const isSame = ({ value }: Copy): boolean => Object.is(value, copy.value);
  if (kind === 'set') return earlier.find(isSame);
  const moved = kind === 'list' && isObject(copy.value) ? earlier.find(isSame) : undefined;
  const namesakes = earlier.filter(({ name }) => name === copy.name);
  return moved ?? namesakes.find(isSame) ?? namesakes[0];
}

/** Compares in depth. `seen` stops at cycles. */
function isEqual(copy: Copy, earlier: Copy, seen = new Set<Copy>()): boolean {
  const [now, then] = [resolve(copy), resolve(earlier)];
  if (now === then || seen.has(now)) return true;
  if (!isObject(now.value) && now.kind === 'leaf') return Object.is(now.value, then.value);
  // A change inside an instance is marked where its fields are, not at each reference to it.
  if (copy.original && now.kind === 'object' && now.label !== '') return now.value === then.value;

  seen.add(now);
  const isInOrder = now.kind === 'list';
  return (
    now.kind === then.kind &&
    now.label === then.label &&
    now.skipped === then.skipped &&
    now.children.length === then.children.length &&
    now.children.every((child, i) => {
      const before = isInOrder ? then.children[i] : findEarlier(child, then.children, now.kind);
      return before !== undefined && isEqual(child, before, seen);
    })
  );
}

/** @param kind the kind of value that holds `copies` */
export function listVariables(
  copies: readonly Copy[],
  earlier: readonly Copy[],
  kind: Copy['kind'] = 'object',
): Variable[] {
  return copies.map((copy) => {
    const before = copies === earlier ? copy : findEarlier(copy, earlier, kind);
    return {
      name: copy.name,
      text: (copy.text ??= preview(copy)),
      isChanged: !before || (before !== copy && !isEqual(copy, before)),
      isOpen: copy.kind === 'object' && kind === 'object' && copy.children.length > FEW_FIELDS,
      skipped: copy.skipped,
      children: listVariables(copy.children, before ? resolve(before).children : [], copy.kind),
    };
  });
}

/** Lists a node's groups of variables. A minor one is open only if it has changed, or is alone. */
export const listGroups = (groups: readonly Copy[], earlier: readonly Copy[]): Variable[] =>
  listVariables(groups, earlier).map((group, i) => ({
    ...group,
    isOpen: !groups[i]?.isMinor || group.isChanged || groups.length === 1,
  }));
