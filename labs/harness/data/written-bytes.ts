import type { Plain } from '../env.ts';
import type { Fields } from './fields.ts';
import { pack, type PackedValue } from './plain.ts';

/**
 * The simulated disk's block size. Writing a *cell* (a key on disk) costs at least one block,
 * unless the whole cell is smaller, in which case it costs its own size.
 */
const BLOCK_BYTES = 65_536;

const packCell = (value: Plain): PackedValue => pack(value, 'cell');

function isSame(a: Plain | undefined, b: Plain | undefined): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return packCell(a).hash === packCell(b).hash && packCell(a).bytes === packCell(b).bytes;
}

/** Returns the lengths of the common prefix (`front`) and suffix (`end`) of two arrays. */
export function countSharedItems(
  before: readonly Plain[],
  after: readonly Plain[],
  isSameItem: (a: Plain | undefined, b: Plain | undefined) => boolean,
): { readonly front: number; readonly end: number } {
  const shorter = Math.min(before.length, after.length);
  // Try identity first: in a long log, all but the last items are the same objects.
  const isShared = (a: Plain | undefined, b: Plain | undefined): boolean =>
    a === b || isSameItem(a, b);
  let front = 0;
  while (front < shorter && isShared(before[front], after[front])) front++;
  let back = 0;
  while (back < shorter - front && isShared(before.at(-1 - back), after.at(-1 - back))) back++;
  return { front, end: back };
}

/** Returns `after` without the prefix and suffix that it shares with `before`. */
function changedItems(before: readonly Plain[], after: readonly Plain[]): readonly Plain[] {
  const { front: prefixLength, end: suffixLength } = countSharedItems(before, after, isSame);
  return after.slice(prefixLength, after.length - suffixLength);
}

/** The size in bytes of the parts of `after` that differ from `before`. */
function changedBytes(before: Plain | undefined, after: Plain): number {
  if (isSame(before, after)) return 0;
  if (Array.isArray(before) && Array.isArray(after))
    return packCell(changedItems(before, after)).bytes;
  if (typeof before !== 'object' || typeof after !== 'object' || before === null || after === null)
    return packCell(after).bytes;
  if (Array.isArray(before) || Array.isArray(after)) return packCell(after).bytes;
  const fields = Object.entries(after as Fields);
  const old = before as Fields;
  return fields.reduce((sum, [key, field]) => sum + changedBytes(old[key], field), 0);
}

/** How many bytes the simulated disk writes to replace a cell's value. */
export function writtenBytes(before: Plain | undefined, after: PackedValue): number {
  if (after.bytes <= BLOCK_BYTES) return after.bytes;
  return Math.max(BLOCK_BYTES, changedBytes(before, after.value));
}
