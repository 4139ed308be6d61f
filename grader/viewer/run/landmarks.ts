import type { TraceEvent } from '#harness';
import type { RunHistory } from './run-history.ts';
import { isQuiet, type Row } from './rows.ts';

const TYPES: readonly TraceEvent['type'][] = ['crash', 'pause', 'note', 'bug', 'violation'];

const isLandmark = (event: TraceEvent): boolean =>
  TYPES.includes(event.type) ||
  (event.type === 'start' && event.life > 1) ||
  (event.type === 'fault' && event.phase === 'begin');

/**
 * Finds the rows that help readers navigate a long run: faults, restarts, notes, failures,
 * partings, and the first appearance of each color. In Raft, a new color means a new term.
 */
export function findLandmarks({ moments, colors }: RunHistory, rows: readonly Row[]): number[] {
  const shownColors = new Set<number | undefined>([undefined]);
  return rows.flatMap((row, place) => {
    if (isQuiet(row)) return row.differs === undefined ? [] : [place];
    const event = moments[row.main]?.event;
    const isFirst = !shownColors.has(colors[row.main]);
    for (const i of row.moments) shownColors.add(colors[i]);
    return isFirst || (event && isLandmark(event)) ? [place] : [];
  });
}
