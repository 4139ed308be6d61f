import type { NodeId } from '#harness';
import { NONE } from './event-links.ts';
import { isQuiet } from './rows.ts';
import type { RunModel } from './run-model.ts';

type Direction = 1 | -1;

/** Returns the index of a row's main event, or NONE for a quiet row. */
export function mainMoment({ rows }: RunModel, row: number): number {
  const one = rows[row];
  return !one || isQuiet(one) ? NONE : one.main;
}

/** Returns the index of a row's last event. The viewer shows the state after this event. */
export function lastMoment(run: RunModel, row: number): number {
  const one = run.rows[row];
  return !one || isQuiet(one) ? NONE : (one.moments.at(-1) ?? NONE);
}

export function listMoments({ rows }: RunModel, row: number): readonly number[] {
  const one = rows[row];
  return !one || isQuiet(one) ? [] : one.moments;
}

export function nodeOfRow(run: RunModel, row: number): NodeId | undefined {
  const event = run.moments[mainMoment(run, row)]?.event;
  return event && 'node' in event ? event.node : undefined;
}

/** Returns the nearest matching row in the given direction, or `from` if there is none. */
function findRow(
  { rows }: RunModel,
  from: number,
  direction: Direction,
  isWanted: (row: number) => boolean,
): number {
  for (let row = from + direction; row >= 0 && row < rows.length; row += direction)
    if (isWanted(row)) return row;
  return from;
}

/** Moves by `steps` rows (backward if negative), without landing on a quiet row. */
export function moveBy(run: RunModel, from: number, steps: number): number {
  const direction = steps < 0 ? -1 : 1;
  const hasEvent = (row: number): boolean => mainMoment(run, row) !== NONE;
  const target = Math.max(0, Math.min(run.rows.length - 1, from + steps));
  if (hasEvent(target)) return target;
  const next = findRow(run, target, direction, hasEvent);
  if (next !== target) return next;
  // A run can begin or end with a row that has no event.
  return findRow(run, target, direction === 1 ? -1 : 1, hasEvent);
}

/** Returns the next or previous row on the same node. */
export function moveAtNode(run: RunModel, from: number, direction: Direction): number {
  const node = nodeOfRow(run, from);
  return findRow(run, from, direction, (row) => node !== undefined && nodeOfRow(run, row) === node);
}

const isNote = ({ moments, ...run }: RunModel, row: number): boolean =>
  moments[mainMoment({ moments, ...run }, row)]?.event.type === 'note';

/** Returns the rows with the scenario's notes, which divide a run into scenes. */
export const findNotes = (run: RunModel): number[] =>
  run.rows.flatMap((_, row) => (isNote(run, row) ? [row] : []));

export const moveToNote = (run: RunModel, from: number, direction: Direction): number =>
  findRow(run, from, direction, (row) => isNote(run, row));

/** Given the row where a message arrived, returns the row where it was sent, and vice versa. */
export function findOtherEnd(run: RunModel, row: number): number {
  const arrows = run.arrows.findBetween(row, row);
  const arrived = arrows.find(({ toRow }) => toRow === row);
  if (arrived) return arrived.fromRow;
  return arrows.find(({ fromRow }) => fromRow === row)?.toRow ?? row;
}

/** Returns an event's row or, if the event is hidden, the next visible row. */
export function findRowFrom({ rowOf, rows }: RunModel, moment: number): number {
  for (let i = moment; i < rowOf.length; i++) {
    const row = rowOf[i] ?? NONE;
    if (row !== NONE) return row;
  }
  return rows.length;
}

/** Returns an event's row or, if the event is hidden, the previous visible row. */
export function findRowOf(run: RunModel, moment: number): number {
  for (let i = moment; i >= 0; i--) {
    const row = run.rowOf[i] ?? NONE;
    if (row !== NONE) return row;
  }
  return 0;
}
