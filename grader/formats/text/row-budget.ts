/** Shares the rows of a screen among the sections of a report. */
import { countColumns } from './count-columns.ts';
import { truncateLine } from './grade-lines.ts';
import type { TerminalStyle } from './terminal-style.ts';

/** With the prompt, this many rows fit in a terminal of 100 by 32. */
const SCREEN_ROWS = 30;
/** How far a report may exceed its goal, to show what a student can't do without. */
export const OVERFLOW_ROWS = 6;
const FULL_WIDTH = 100;

/** A narrow terminal gets more rows, so that it shows about as much as a wide one. */
export const countScreenRows = ({ width }: Pick<TerminalStyle, 'width'>): number =>
  Math.ceil(SCREEN_ROWS * Math.max(1, FULL_WIDTH / width));

/** How many rows these lines take up, given that a terminal wraps long ones. */
export const countRows = (lines: readonly string[], width: number): number =>
  lines.reduce((sum, line) => sum + (Math.ceil(countColumns(line) / width) || 1), 0);

/** Cuts unstyled lines to at most `rows` rows, and marks the cut. */
export function clipLines(lines: readonly string[], rows: number, width: number): string[] {
  const kept = lines.slice(0, rows);
  return kept.map((line, i) =>
    truncateLine(i === rows - 1 && lines.length > rows ? `${line} …` : line, width),
  );
}

/** Renders a section in about `rows` rows. It may take more, if it has no shorter form. */
export type Section = (rows: number) => readonly string[];

/** Lets a section grow to `rows`, as long as all sections together stay within `total`. */
export type Grant<Name> = { readonly name: Name; readonly rows: number; readonly total: number };

/**
 * Gives rows to the sections in the order of the grants. A section that gets none is empty, so the
 * result never exceeds the largest `total`.
 */
export function shareRows<Name extends string>(
  sections: Readonly<Record<Name, Section>>,
  grants: readonly Grant<Name>[],
  width: number,
): (name: Name) => readonly string[] {
  const chosen = new Map<Name, readonly string[]>();
  for (const { name, rows, total } of grants) {
    const others = [...chosen].flatMap(([other, lines]) => (other === name ? [] : lines));
    const room = total - countRows(others, width);
    const current = countRows(chosen.get(name) ?? [], width);
    for (let asked = Math.min(rows, room); asked >= Math.max(1, current); asked--) {
      const lines = sections[name](asked);
      const count = countRows(lines, width);
      if (count > room) continue;
      if (count >= current) chosen.set(name, lines);
      break;
    }
  }
  return (name) => chosen.get(name) ?? [];
}
