/** Diffs two values of a cell (a key on disk), so that a save writes only what changed. */
import type { Plain } from '../env.ts';
import { isFields, type Fields } from '../data/fields.ts';
import { pack } from '../data/plain.ts';
import { countSharedItems } from '../data/written-bytes.ts';

export type Delta =
  /** Replaces the whole value. */
  | { readonly is: Plain }
  /** Changes some fields of an object whose keys stay the same. */
  | { readonly fields: { readonly [key: string]: Delta } }
  /** Keeps an array's first `front` and last `end` items, and puts `items` between them. */
  | { readonly front: number; readonly end: number; readonly items: readonly Plain[] };

const isStructure = (value: Plain | undefined): value is Fields | readonly Plain[] =>
  typeof value === 'object' && value !== null;

/** Deep equality. Matching hashes aren't enough, because a collision would corrupt the disk. */
export function isEqual(a: Plain | undefined, b: Plain | undefined): boolean {
  if (a === b) return true;
  if (!isStructure(a) || !isStructure(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  if (pack(a, 'a').hash !== pack(b, 'b').hash) return false;
  const keys = Object.keys(a);
  const [fieldsA, fieldsB] = [a as Fields, b as Fields];
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isEqual(fieldsA[key], fieldsB[key]))
  );
}

const haveSameFields = (a: Fields, b: Fields): boolean => {
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key));
};

/** Computes a delta. Both values must come from `pack`, which keeps shared parts identical. */
export function findDelta(before: Plain | undefined, after: Plain): Delta {
  if (Array.isArray(before) && Array.isArray(after)) {
    const { front, end } = countSharedItems(before, after, isEqual);
    if (front + end === 0) return { is: after };
    return { front, end, items: after.slice(front, after.length - end) as Plain[] };
  }
  if (!isFields(before) || !isFields(after) || !haveSameFields(before, after)) return { is: after };
  const changed = Object.keys(after).filter((key) => !isEqual(before[key], after[key]));
  return {
    fields: Object.fromEntries(
      changed.map((key) => [key, findDelta(before[key], after[key] as Plain)]),
    ),
  };
}

/** Returns `before` with the delta applied. @throws TypeError if their types don't match */
export function applyDelta(before: Plain | undefined, delta: Delta): Plain {
  if ('is' in delta) return delta.is;
  if ('fields' in delta) {
    if (!isFields(before)) throw new TypeError('an object delta needs an object');
    const changed = Object.entries(delta.fields).map(
      ([key, field]) => [key, applyDelta(before[key], field)] as const,
    );
    return { ...before, ...Object.fromEntries(changed) };
  }
  if (!Array.isArray(before)) throw new TypeError('an array delta needs an array');
  const kept: readonly Plain[] = before;
  return [...kept.slice(0, delta.front), ...delta.items, ...kept.slice(kept.length - delta.end)];
}

/** The changes in one save, by cell. `null` means that the cell is deleted. */
export type CellChanges = { readonly [cell: string]: Delta | null };

export function applyChanges(cells: Fields, changes: CellChanges): Fields {
  const after: Record<string, Plain> = { ...cells };
  for (const [cell, delta] of Object.entries(changes)) {
    if (delta) after[cell] = applyDelta(cells[cell], delta);
    else delete after[cell];
  }
  return after;
}
