/** The decisions on the way to a violation, as text. They are what happened, and accuse no line. */
import {
  compareLabs,
  findDecisions,
  type DecidingLine,
  type Decision,
} from '../../engine/recording/decisions.ts';
import type { RunCode } from '../../engine/recording/run-code.ts';
import { followBackwards } from '../../engine/recording/turn-distances.ts';
import { describeTurn } from '../../engine/recording/turn-listing.ts';
import type { Violation } from '../../kit/monitor.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

const IN_REPORT =
  'On the way there, your code decided this (values after «). Any of it may be correct:';
const LEGEND =
  'These lines ran, with the values after «. They are near the broken rule, or took a rare way. ' +
  'Each may be correct, and the mistake may be a line that is missing.';
const WAY = 'From the end of the proof backwards, with your functions that ran (each named once):';

/** Of a function; a hint has more of the first few. */
const MAX_LINES = 2;
const WHOLE_DECISIONS = 4;
const INDENT = ' '.repeat(10);
const MIN_CAUSE_LENGTH = 20;
/** With its title and its last sentences, a hint has at most 60 rows. */
const MAX_ROWS = 55;

const cut = (text: string, width: number): string =>
  text.length > width ? `${text.slice(0, width - 1)}…` : text;

/** Its text and its values take at most two rows each. */
function sourceLines({ line, text, values }: DecidingLine, style: TerminalStyle): string[] {
  const fit = (words: string): string[] => {
    const [row = '', ...rest] = wrapText(words, style.width, INDENT);
    const second = `${INDENT}  ${rest.map((one) => one.trim()).join(' ')}`;
    return (rest.length > 0 ? [row, second] : [row]).map((one) => cut(one, style.width));
  };
  const [first = '', ...more] = fit(text);
  const rows = [`${String(line).padStart(INDENT.length - 2)}  ${first.trim()}`, ...more];
  if (values === '') return rows;
  const note = `« ${values}`;
  const last = rows.pop() ?? '';
  return last.length + 2 + note.length <= style.width
    ? [...rows, `${last}  ${style.yellow(note)}`]
    : [...rows, last, ...fit(note).map(style.yellow)];
}

/** So many of the most telling lines of a function, in the order of its text. */
function functionLines(
  decision: Decision,
  most: number,
  style: TerminalStyle,
  more = '',
): string[] {
  const { name, file, node, at, lines } = decision;
  const shown = lines.slice(0, most).toSorted((a, b) => a.line - b.line);
  const heading = `${name} on ${node} at ${at.toFixed(3)} ms, ${file}:${shown[0]?.line}`;
  const rows = wrapText(heading, style.width, '    ');
  const last = rows.pop() ?? '';
  const room = style.width - last.length;
  const end = room > MIN_CAUSE_LENGTH ? style.dim(cut(more, room)) : '';
  const [top = '', ...below] = [...rows, last + end];
  const source = shown.flatMap((one) => sourceLines(one, style));
  return [top.replace(name, (found) => style.bold(found)), ...below, ...source];
}

/** For a report. */
export const firstDecisionLines = (
  decisions: readonly Decision[],
  style: TerminalStyle,
): string[] => [
  ...(decisions.length > 0 ? wrapText(IN_REPORT, style.width, '  ') : []),
  ...decisions.flatMap((one, i) => functionLines(one, i === 0 ? Infinity : MAX_LINES, style)),
];

const listedLines = (decisions: readonly Decision[], style: TerminalStyle): string[] =>
  decisions
    .toSorted((a, b) => compareLabs(a, b) || b.turn - a.turn)
    .flatMap((one) => {
      const most = decisions.indexOf(one) < WHOLE_DECISIONS ? Infinity : MAX_LINES;
      return functionLines(one, most, style, one.cause === undefined ? '' : ` (${one.cause})`);
    });

/** For a hint: as many as it has room for, with those of the graded lab first. */
export function decisionLines(code: RunCode, violation: Violation, style: TerminalStyle): string[] {
  const decisions = findDecisions(code, violation);
  const legend = wrapText(LEGEND, style.width, '  ').map(style.dim);
  const listings = decisions.map((_, i) => listedLines(decisions.slice(0, i + 1), style));
  const longest = listings.findLast(({ length }) => legend.length + length <= MAX_ROWS);
  return longest ? [...legend, ...longest] : ['  No line of yours decided anything in this run.'];
}

/** For a hint: the events behind the end of the proof, if there are several. */
export function wayLines(code: RunCode, violation: Violation, style: TerminalStyle): string[] {
  const way = followBackwards(code, violation);
  const named = new Set<string>();
  const lines = way.flatMap((turn) => {
    const all = turn.visits.flatMap(
      ({ site }) => code.functions[code.sites[site]?.owner ?? -1] ?? [],
    );
    const own = all.filter((one) => !one.isBelow).map(({ name }) => name);
    const names = own.filter((name) => !named.has(name) && named.add(name));
    const ran = names.length > 0 ? wrapText(names.join(', '), style.width, '        ') : [];
    const event = cut(`    At ${turn.at.toFixed(3)} ms, ${describeTurn(turn)}`, style.width);
    return [event, ...ran.map(style.dim)];
  });
  return way.length > 1 ? ['', ...wrapText(WAY, style.width, '  '), ...lines] : [];
}
