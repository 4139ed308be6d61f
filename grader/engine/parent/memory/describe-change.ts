import type { Recording } from '../../protocol/recording.ts';
import type { Value } from '../../protocol/value-table.ts';
import { toFileName } from '../evidence/turn-listing.ts';
import type { Change } from './list-changes.ts';
import { DISK } from './list-variables.ts';
import { isUnknown } from './pair-children.ts';
import { clipMiddle, previewCopy } from './preview-copy.ts';

const ROOM = 48;
/** How much of what two long strings have in common is kept before their first difference. */
const CONTEXT_LENGTH = 30;

/** Formats two values so that their difference shows, even if they are long strings. */
export function previewBoth(before: Value, after: Value): readonly [string, string] {
  const [old, text] = [before.label, after.label];
  let common = 0;
  while (common < old.length && old[common] === text[common]) common++;
  const isNumber = after.kind === 'leaf' && !Number.isNaN(Number(text));
  if (isNumber && previewCopy(before) === previewCopy(after)) return [old, text];
  if (!old.startsWith('"') || common < 2 * CONTEXT_LENGTH)
    return [previewCopy(before, ROOM), previewCopy(after, ROOM)];
  const shorten = (label: string): string =>
    clipMiddle(`"…${label.slice(common - CONTEXT_LENGTH)}`);
  return [shorten(old), shorten(text)];
}

/** Whether a number has become smaller. Many of a protocol's counters may only grow. */
export const isDecrease = ({ before, after }: Change): boolean =>
  before?.kind === 'leaf' && after?.kind === 'leaf' && Number(after.label) < Number(before.label);

/** Formats the old and the new value, as in "3 → 5". */
export function describeValues(change: Change): string {
  const { before, after } = change;
  // A save's event doesn't say whether it deleted a cell, or set it to null.
  const isCell = change.ownerPath === DISK;
  const removal = isCell ? 'null or deleted' : 'removed';
  if (!after) return before ? `${removal}, was ${previewCopy(before, ROOM)}` : removal;
  if (!before || isUnknown(before))
    return `${before || isCell ? 'now' : 'new,'} ${previewCopy(after)}`;
  const [old, text] = previewBoth(before, after);
  if (old === text) return `changed inside ${text}`;
  return `${old} → ${text}${isDecrease(change) ? ' (decreased)' : ''}`;
}

/** Formats a change, as in "RaftServer.commitIndex: 3 → 5". */
export const describeChange = (change: Change): string =>
  `${change.path}: ${describeValues(change)}`;

/** A line that made a change. `place` is like "raft.ts:153". */
export type ChangingLine = { readonly place: string; readonly source: string };

export const listChangingLines = ({ functions }: Recording, { lines }: Change): ChangingLine[] =>
  lines.flatMap(({ funcIndex, line }) => {
    const func = functions[funcIndex];
    const source = func?.lines[line - func.first]?.trim() ?? '';
    return func ? { place: `${toFileName(func.file)}:${line}`, source } : [];
  });
