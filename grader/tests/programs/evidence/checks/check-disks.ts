/** Compares the changes that the viewer lists for a save with the simulator's own disk. */
import { isDeepStrictEqual } from 'node:util';
import { nameEvent, type Plain, type TraceEvent } from '#harness';
import {
  describeChange,
  describeValues,
} from '../../../../engine/parent/memory/describe-change.ts';
import type { Change } from '../../../../engine/parent/memory/list-changes.ts';
import type { Recording } from '../../../../engine/protocol/recording.ts';
import type { Value } from '../../../../engine/protocol/value-table.ts';
import type { RunLog } from '../log/run-logger.ts';
import { isCauseOf, toPlace } from './check-places.ts';
import type { Claim } from './claim.ts';

/** A save that reached the disk or was torn, with the changes that the viewer lists for it. */
export type ShownSave = { readonly event: TraceEvent; readonly changes: readonly Change[] };

const PATH_STEP = /\.([^.[]+)|\[(\d+|"(?:\\.|[^"\\])*")\]/g;

const readChild = (data: Plain | undefined, key: string): Plain | undefined =>
  typeof data === 'object' && data !== null && Object.hasOwn(data, key)
    ? (Reflect.get(data, key) as Plain)
    : undefined;

/** Splits a path such as `disk.log[3].term` into its keys. */
const splitPath = (path: string): string[] =>
  [...path.matchAll(PATH_STEP)].map(([, name, index = '']) => name ?? String(JSON.parse(index)));

const readPath = (cells: Plain, keys: readonly string[]): Plain | undefined =>
  keys.reduce(readChild, cells);

/** Rewrites a path into the new cells for the old ones, in which an item may be elsewhere. */
function findOldPath(keys: readonly string[], oldCells: Plain, cells: Plain): string[] {
  const oldKeys: string[] = [];
  for (const [depth, key] of keys.entries()) {
    const list = readPath(oldCells, oldKeys);
    const item = readPath(cells, keys.slice(0, depth + 1));
    const idField = ['id', 'clientId'].find((field) => readChild(item, field) !== undefined) ?? '';
    const isSame = (old: Plain): boolean => readChild(old, idField) === readChild(item, idField);
    const index = Array.isArray(list) && idField ? list.findIndex(isSame) : -1;
    oldKeys.push(index < 0 ? key : String(index));
  }
  return oldKeys;
}

function isCopyOf({ kind, label, children, skipped }: Value, real: Plain | undefined): boolean {
  if (typeof real === 'string' && label.endsWith(`(${real.length} characters)`)) return true;
  if (kind === 'leaf') return label === JSON.stringify(real);
  const toKey = (name: string): string => (kind === 'list' ? name.slice(1, -1) : name);
  return (
    Object.keys(real ?? {}).length === skipped + children.size &&
    [...children].every(([name, child]) => isCopyOf(child, readChild(real, toKey(name))))
  );
}

function findFault(change: Change, oldCells: Plain, cells: Plain) {
  const { path, before, after } = change;
  const text = describeValues(change);
  const keys = splitPath(path);
  const old = readPath(oldCells, before && after ? findOldPath(keys, oldCells, cells) : keys);
  const now = readPath(cells, keys);
  // A list's items are named by their position, which another item may have had or taken.
  const isItem = Array.isArray(readPath(after ? cells : oldCells, keys.slice(0, -1)));
  if (isDeepStrictEqual(old, now)) return "it didn't change";
  const isOldTrue = before
    ? before.id < 0 || isCopyOf(before, old)
    : old === undefined || isItem || !text.startsWith('new');
  const isNewTrue = after
    ? isCopyOf(after, now)
    : now === undefined || isItem || (now === null && text.startsWith('null or'));
  if (!isOldTrue) return 'the old value is wrong';
  if (!isNewTrue) return 'the new value is wrong';
  return undefined;
}

export function checkSave(
  recording: Recording,
  { event, changes }: ShownSave,
  log: RunLog,
): Claim[] {
  const name = nameEvent(event);
  const { before = {}, after = {} } = log.disks.get(name) ?? {};
  const checkChange = (change: Change): Claim => {
    const isMisplaced = change.lines.some((at) => !isCauseOf(toPlace(recording, at), name, log));
    const fault = findFault(change, before, after) ?? (isMisplaced && 'wrong line');
    return { kind: 'disk change', text: `${describeChange(change)}, in ${name}`, fault };
  };
  const checkCell = (cell: string): Claim => {
    const isListed = changes.some(({ path }) => [cell, undefined].includes(splitPath(path)[0]));
    return {
      kind: 'disk write',
      text: `${cell}, in ${name}`,
      fault: !isListed && "it isn't listed",
    };
  };
  const changedCells = Object.keys({ ...before, ...after }).filter(
    (cell) => !isDeepStrictEqual(before[cell] ?? null, after[cell] ?? null),
  );
  return [...changes.map(checkChange), ...changedCells.map(checkCell)];
}
