import type { GradedScenario } from '../../engine/parent/score/score.ts';
import { quoteFaults } from '../../kit/claims.ts';
import { formatReferenceRun } from './blame.ts';
import { isNarrow } from './count-columns.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';
import { splitColumns, takeColumns } from '../../../labs/harness/timeline/text.ts';

/** A scenario's row in the score table. Does no I/O. */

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
  'not-started': 'reached a todo',
  vacuous: 'tested case never arose',
  nondeterministic: 'nondeterministic',
  hung: 'hung',
  broken: 'grader error',
} as const;

function describeVerdict({ verdict, failure, unclaimed, isEdited }: GradedScenario): string {
  if (unclaimed) return `not claimed: add ${quoteFaults(unclaimed)}`;
  if (isEdited === false) return 'not started';
  return failure?.interruptedBy ? 'not graded' : VERDICT_TEXTS[verdict];
}

function verdictColor({ verdict }: GradedScenario, style: TerminalStyle): (text: string) => string {
  if (verdict === 'pass') return style.green;
  return verdict === 'not-started' ? style.dim : style.red;
}

/** Returns "seed 5 of 8", or the number of failed seeds if grading continued after the first. */
function describeSeeds({ seeds, failure }: GradedScenario): string {
  const number = failure?.seed?.number ?? 1;
  if (failure?.failedSeeds !== undefined && seeds.ran > 1)
    return `${failure.failedSeeds} of ${seeds.ran} seeds failed, first seed ${number}`;
  return number > 1 ? `seed ${number} of ${Math.max(number, seeds.asked)}` : '';
}

/** The minimum width for a title. Truncating it any further would make it unreadable. */
const MIN_TITLE_WIDTH = 20;

const formatPoints = ({ score, points }: GradedScenario): string => `${score}/${points}`;

/**
 * Formats a scenario's row: status mark, points, ID, title and failure summary. The summary moves
 * to the next line if it would leave too little room for the title.
 * @param listed the rows to align the points with
 */
export function rowLines(
  row: GradedScenario,
  style: TerminalStyle,
  listed: readonly GradedScenario[] = [],
): string[] {
  const { verdict, id, failure } = row;
  const pointsWidth = Math.max(4, ...listed.map((one) => formatPoints(one).length));
  const points = formatPoints(row).padStart(pointsWidth);
  const head = `  ${VERDICT_MARKS[verdict]} ${points}  ${id.padEnd(22)} `;
  const where = describeSeeds(row);
  const rule = failure?.violation?.rule ?? describeVerdict(row);
  const reference = failure?.dependencies && formatReferenceRun(failure.dependencies);
  const tail = verdict === 'pass' ? '' : [rule, where, reference].filter(Boolean).join(', ');
  const fit = (room: number): string =>
    verdictColor(row, style)(head) +
    (row.title.length > room ? `${wrapText(row.title, room - 1)[0]}…` : row.title);
  const room = style.width - head.length;
  if (tail === '') return [fit(room)];
  const left = room - tail.length - 3;
  if (left >= MIN_TITLE_WIDTH) return [fit(left) + style.dim(` · ${tail}`)];
  return [fit(room), ...wrapText(tail, style.width, ' '.repeat(10)).map(style.dim)];
}

export function truncateLine(line: string, width: number): string {
  const cells = isNarrow(line) ? line.split('') : splitColumns(line);
  return cells.length > width ? `${takeColumns(cells, width - 1)}…` : line;
}
