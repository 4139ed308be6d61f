/**
 * Matches the items of an array or a set with those of an earlier copy. A copy doesn't say which
 * object is which, and comparing two items that only share a position would invent changes.
 */
import type { Value } from '../../protocol/value-table.ts';

/** A child as it was and as it is. It is missing on one side if it was added or removed. */
export type Pair = {
  readonly name: string;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
};

/** The names of the fields that say which item is which, such as `clientId`. */
const ID_FIELD = /^(id|key|name|client|clerk|node|peer)$|(Id|ID|_id)$/;

/** For one field, the position of the item that has each value. */
type Index = ReadonlyMap<Value, string>;

/** A field that has a different value in every item, in both copies. */
type UniqueField = { readonly name: string; readonly before: Index; readonly after: Index };

function indexItems({ children }: Value, field: string): Index | undefined {
  const index = new Map<Value, string>();
  for (const [position, item] of children) {
    const value = item.children.get(field);
    if (value?.kind !== 'leaf' || index.has(value)) return undefined;
    index.set(value, position);
  }
  return index;
}

function listUniqueFields(earlier: Value, later: Value): UniqueField[] {
  const [first] = later.children.values();
  return [...(first?.children.keys() ?? [])].flatMap((name) => {
    const before = indexItems(earlier, name);
    const after = before && indexItems(later, name);
    return after ? { name, before, after } : [];
  });
}

const countKept = ({ before, after }: UniqueField): number =>
  [...after.keys()].filter((value) => before.has(value)).length;

const hasMovedString = ({ before, after }: UniqueField): boolean =>
  [...after].some(
    ([value, position]) =>
      value.label.startsWith('"') && (before.get(value) ?? position) !== position,
  );

/** Pairs the items with the same ID, under their new positions. */
function pairById(earlier: Value, later: Value, { before, after }: UniqueField): Pair[] {
  const removed = [...before]
    .filter(([id]) => !after.has(id))
    .map(([, name]) => ({ name, before: earlier.children.get(name), after: undefined }));
  const present = [...after].map(([id, name]) => ({
    name,
    before: earlier.children.get(before.get(id) ?? ''),
    after: later.children.get(name),
  }));
  // An item that is missing from a shortened copy may only have moved into the part left out.
  return [...(later.skipped > 0 ? [] : removed), ...present].filter(
    (pair) => pair.before !== pair.after,
  );
}

/** Lists the items that only one side has, wherever the others have moved. */
function findAddedAndRemoved(before: Value, after: Value): Pair[] {
  const removed = [...before.children];
  const added = [...after.children].filter(([, item]) => {
    const index = removed.findIndex(([, old]) => old === item);
    return index < 0 || removed.splice(index, 1).length === 0;
  });
  return [
    ...removed.map(([name, item]) => ({ name, before: item, after: undefined })),
    ...added.map(([name, item]) => ({ name, before: undefined, after: item })),
  ];
}

/**
 * Lists the items that differ. Objects with an ID are matched by that. Other items are matched by
 * position unless some have moved, in which case a changed item counts as removed and new.
 * @param byPosition the positions whose items differ
 */
export function matchItems(before: Value, after: Value, byPosition: Pair[]): Pair[] {
  const replacedCount = byPosition.filter((pair) => pair.before && pair.after).length;
  if (replacedCount === 0) return byPosition;

  const fields = listUniqueFields(before, after);
  const [id] = fields
    .filter(({ name }) => ID_FIELD.test(name))
    .toSorted((a, b) => countKept(b) - countKept(a));
  if (id) return pairById(before, after, id);
  if (before.skipped + after.skipped > 0 || byPosition.length === 1) return byPosition;

  const moved = findAddedAndRemoved(before, after);
  const hasMovedObjects =
    (moved.length < byPosition.length + replacedCount || fields.some(hasMovedString)) &&
    byPosition.every((pair) => pair.after?.kind !== 'leaf');
  return moved.length < byPosition.length || hasMovedObjects ? moved : byPosition;
}
