/** Renders the student's functions that are most relevant to a violation, with their values. */
import type { ExecutedLine, Suspect } from '../../engine/recording/rank-suspects.ts';
import { formatMs } from '../../kit/values.ts';
import { truncateLine } from './grade-lines.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

const INDENT = ' '.repeat(10);
/** A hint adds this many functions to the one in the report. */
const MAX_HINT_FUNCTIONS = 4;

/** A source line and its values take at most two rows each. */
function sourceLines({ line, text, values }: ExecutedLine, style: TerminalStyle): string[] {
  const fit = (words: string): string[] => {
    const [row = '', ...rest] = wrapText(words, style.width, INDENT);
    const second = `${INDENT}  ${rest.map((one) => one.trim()).join(' ')}`;
    return (rest.length > 0 ? [row, second] : [row]).map((one) => truncateLine(one, style.width));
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

export function functionLines(suspect: Suspect, style: TerminalStyle): string[] {
  const { name, file, node, at, lines } = suspect;
  const heading = `${name} ran on ${node} at ${formatMs(at)} (${file}:${lines[0]?.line}):`;
  return [
    ...wrapText(heading, style.width, '  ').map((row) => row.replace(name, style.bold)),
    ...lines.flatMap((one) => sourceLines(one, style)),
  ];
}

/** The hint that lists more functions, most relevant first. */
export function suspectLines(suspects: readonly Suspect[], style: TerminalStyle): string[] {
  if (suspects.length === 0) return ['  There is no other function to show.'];
  const legend = "Most relevant first, with values after «. This code isn't necessarily wrong.";
  return [
    ...wrapText(legend, style.width, '  ').map(style.dim),
    ...suspects.slice(0, MAX_HINT_FUNCTIONS).flatMap((one) => functionLines(one, style)),
  ];
}
