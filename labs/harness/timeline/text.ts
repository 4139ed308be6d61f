/** Measures, clips and wraps text by terminal columns, so diagrams never exceed their width. */
import stringWidth from 'string-width';

const CONTROL_CHARS = /\p{C}/gu;
/** ASCII, quotation marks and box-drawing characters each take one column. */
const NARROW_TEXT = /^[ -~“”─-╿]*$/;

let segmenter: Intl.Segmenter | undefined;

/** Splits text into *cells*, one per column. A wide character takes two, the second being ''. */
export function splitColumns(text: string): string[] {
  if (NARROW_TEXT.test(text)) return text.split('');
  segmenter ??= new Intl.Segmenter();
  const cells: string[] = [];
  // Segmenting is quadratic in the length of the text, so split it at spaces first.
  // The pattern matches between a space and a printable ASCII character.
  for (const word of text.split(/(?<= )(?=[!-~])/)) {
    if (NARROW_TEXT.test(word)) for (const char of word) cells.push(char);
    else for (const { segment } of segmenter.segment(word)) addCells(cells, segment);
  }
  return cells;
}

function addCells(cells: string[], char: string): void {
  const width = stringWidth(char);
  if (width > 1) cells.push(char, '');
  else if (width === 1 || cells.length === 0) cells.push(char);
  else cells[cells.length - (cells.at(-1) === '' ? 2 : 1)] += char;
}

/** Joins the first `count` cells, without splitting a wide character. */
export function takeColumns(cells: readonly string[], count: number): string {
  const end = cells[count] === '' ? count - 1 : count;
  return cells.slice(0, Math.max(0, end)).join('').trimEnd();
}

export const textWidth = (text: string): number => splitColumns(text).length;

/** Truncates text to `room` columns, adding an ellipsis if needed. */
export function clipText(text: string, room: number, ellipsis: string): string {
  const cells = splitColumns(text);
  if (cells.length <= room) return text;
  if (room < ellipsis.length) return takeColumns(cells, room);
  const clipped = takeColumns(cells, room - ellipsis.length);
  // A partly shown value is misleading, so cut at a space and drop any `key:` left at the end.
  // Don't do this if it would remove half of the text or more.
  const cut = cells[room - ellipsis.length] === ' ' ? clipped.length : clipped.lastIndexOf(' ');
  const trimmed =
    cut > clipped.length / 2 ? clipped.slice(0, cut).replace(/\s\S+:$/u, '') : clipped;
  return trimmed.replace(/[….\s]+$/u, '') + ellipsis; // Avoid a double ellipsis.
}

/** Wraps text at spaces into at most `maxLineCount` lines, and truncates the rest. */
export function wrapText(
  text: string,
  room: number,
  maxLineCount: number,
  ellipsis: string,
): string[] {
  const lines: string[] = [];
  const cells = splitColumns(text);
  let start = 0;
  while (cells.length - start > room && lines.length < maxLineCount - 1) {
    const ahead = cells.slice(start, start + room + 1);
    const lastSpace = ahead.lastIndexOf(' ');
    // Split a long word rather than leave most of the line empty.
    const breakAt = lastSpace > room / 3 ? lastSpace : room;
    lines.push(takeColumns(ahead, breakAt));
    start += ahead[breakAt] === '' && breakAt > 1 ? breakAt - 1 : breakAt;
    while (cells[start] === ' ') start++;
  }
  return [...lines, clipText(cells.slice(start).join(''), room, ellipsis)];
}

const PLAIN_CHARS: { readonly [char: string]: string } = {
  '→': '->',
  '←': '<-',
  '…': '...',
  '—': '--',
  '–': '-',
  '“': '"',
  '”': '"',
  '’': "'",
  '✗': 'x',
  '·': '.',
};

/** Replaces control characters and newlines, so that program output can't affect the terminal. */
export function makePrintable(text: string, unicode: boolean): string {
  const safe = text.replace(/\s/g, ' ').replace(CONTROL_CHARS, '·');
  return unicode ? safe : safe.replace(/[^ -~]/gu, (char) => PLAIN_CHARS[char] ?? '?');
}

export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Number(ms.toFixed(1))} ms`;
  if (ms < 120_000) return `${Number((ms / 1000).toFixed(1))} s`;
  if (ms < 7_200_000) return `${Math.round(ms / 60_000)} min`;
  return `${Number((ms / 3_600_000).toFixed(1))} h`;
}
