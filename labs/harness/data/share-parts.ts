import type { Plain } from '../env.ts';
import type { Fields } from './fields.ts';
import { copyParsed, pack, type PackedValue } from './plain.ts';

/** Smaller values take too little memory to be worth comparing. */
const MIN_SHARED_BYTES = 65_536;

const isStructure = (value: Plain | undefined): value is Fields =>
  typeof value === 'object' && value !== null;

function share(before: Plain | undefined, after: Plain): Plain {
  if (before === after || !isStructure(before) || !isStructure(after)) return after;
  if (Array.isArray(before) !== Array.isArray(after)) return after;

  const keys = Object.keys(after);
  const items = keys.map((key) => share(before[key], after[key] as Plain));
  const hasItems = (value: Fields): boolean => keys.every((key, i) => value[key] === items[i]);
  // A program can see the order of an object's keys, so that must be the same too.
  const oldKeys = Object.keys(before);
  const hasSameKeys = oldKeys.length === keys.length && keys.every((key, i) => key === oldKeys[i]);
  if (hasSameKeys && hasItems(before)) return before;
  if (hasItems(after)) return after;

  const fields = keys.map((key, i) => [key, items[i]]);
  return copyParsed(Array.isArray(after) ? items : (Object.fromEntries(fields) as Plain));
}

/**
 * Returns a value that equals `after`, but reuses the objects of `before` where the two are equal.
 * Both must be packed.
 */
export function shareParts(before: Plain | undefined, after: PackedValue): PackedValue {
  return after.bytes < MIN_SHARED_BYTES ? after : pack(share(before, after.value), 'cell');
}
