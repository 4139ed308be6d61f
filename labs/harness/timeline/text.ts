/** Measures, clips and wraps text by terminal columns, so diagrams never exceed their width. */
import stringWidth from 'string-width';

const CONTROL_CHARS = /\p{C}/gu;
const PLAIN_ASCII = /^[ -~]*$/;

let segmenter: Intl.Segmenter | undefined;

/** Splits text into columns. A wide character is followed by '', and accents take no column. */
export function splitColumns(text: string): string[] {
  if (PLAIN_ASCII.test(text)) return text.split('');
  segmenter ??= new Intl.Segmenter();
  const cells: string[] = [];
  // Segmenting is quadratic in the length of the text, so split it at spaces first.
  // The pattern matches between a space and a printable ASCII character.
  for (const word of text.split(/(?<= )(?=[!-~])/)) {
    if (PLAIN_ASCII.test(word)) for (const char of word) cells.push(char);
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
  // A truncated value is misleading, so drop it and its name unless it is most of the text.
  const end = cells[room - ellipsis.length] === ' ' ? clipped.length : clipped.lastIndexOf(' ');
  const trimmed =
    end > clipped.length / 2 ? clipped.slice(0, end).replace(/\s\S+:$/u, '') : clipped;
  // Avoid a double ellipsis.
  return trimmed.replace(/[….\s]+$/u, '') + ellipsis;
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
  let at = 0;
  while (cells.length - at > room && lines.length < maxLineCount - 1) {
    const next = cells.slice(at, at + room + 1);
    const space = next.lastIndexOf(' ');
    // Split a long word rather than leave most of the line empty.
    const end = space > room / 3 ? space : room;
    lines.push(takeColumns(next, end));
    at += next[end] === '' && end > 1 ? end - 1 : end;
    while (cells[at] === ' ') at++;
  }
  return [...lines, clipText(cells.slice(at).join(''), room, ellipsis)];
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
