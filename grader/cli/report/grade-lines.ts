import type { ResultRow } from '../../engine/score.ts';
import { formatReferenceRun } from './blame.ts';
import { wrapText, type TerminalStyle } from '../terminal-style.ts';

/** Lines of a report, for a person at a terminal. Pure: the same grade gives the same lines. */

const VERDICT_MARKS = {
  pass: '✓',
  fail: '✗',
  'not-started': '·',
  vacuous: '✗',
  nondeterministic: '✗',
  hung: '✗',
  broken: '!',
} as const;

const VERDICT_TEXTS = {
  pass: '',
  fail: '',
  'not-started': 'not started',
  vacuous: 'not reached yet',
  nondeterministic: 'nondeterministic',
  hung: 'hung',
  broken: 'broken, not by you',
} as const;

function verdictColor({ verdict }: ResultRow, style: TerminalStyle): (text: string) => string {
  if (verdict === 'pass') return style.green;
  return verdict === 'not-started' ? style.dim : style.red;
}

/** One row a scenario: mark, points, id, and its claim, or how far it came. */
export function rowLine(row: ResultRow, style: TerminalStyle): string {
  const { verdict, score, points, id, seeds, failure } = row;
  const head = `  ${VERDICT_MARKS[verdict]} ${`${score}/${points}`.padStart(4)}  ${id.padEnd(22)} `;
  const number = failure?.seed?.number ?? 1;
  const where = number > 1 ? `seed ${number} of ${Math.max(number, seeds.asked)}` : '';
  const rule =
    failure?.violation?.rule ?? (failure?.interruptedBy ? 'not graded' : VERDICT_TEXTS[verdict]);
  const reference = failure?.below && formatReferenceRun(failure.below);
  const tail = verdict === 'pass' ? '' : [rule, where, reference].filter(Boolean).join(', ');
  const room = style.width - head.length - (tail ? tail.length + 3 : 0);
  const title = row.title.length > room ? `${wrapText(row.title, room - 1)[0]}…` : row.title;
  return verdictColor(row, style)(head) + title + (tail ? style.dim(` · ${tail}`) : '');
}

export const truncateLine = (line: string, width: number): string =>
  line.length > width ? `${line.slice(0, width - 1)}…` : line;
