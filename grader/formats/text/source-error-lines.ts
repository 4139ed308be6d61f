/** Formats syntax errors and type errors. */
import { MAX_SHOWN_ERRORS, type SourceError } from '../../util/source-error.ts';
import { countColumns } from './count-columns.ts';
import { formatCount } from './format-count.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** A type's name can fill the screen, so a message is cut after this many rows. */
const MAX_MESSAGE_ROWS = 5;

function messageLines(error: SourceError, width: number): string[] {
  const { file, line, column, functionName, message } = error;
  const inside = functionName === undefined ? '' : ` (inside ${functionName})`;
  const rows = wrapText(`${file}:${line}:${column}${inside}: ${message}`, width, '  ');
  if (rows.length <= MAX_MESSAGE_ROWS) return rows;
  const last = rows[MAX_MESSAGE_ROWS - 1]?.slice(0, width - 2);
  return [...rows.slice(0, MAX_MESSAGE_ROWS - 1), `${last} …`];
}

/** Shows the line with a caret under the error. A long line is cut to the part around the caret. */
function caretLines({ line, column, source }: SourceError, style: TerminalStyle): string[] {
  const indent = source.search(/\S/);
  if (indent < 0 || column > source.length + 1) return [];
  const margin = `    ${line} | `;
  const room = style.width - margin.length;
  const isFar = column - indent > room - 10 && source.length - indent > room;
  const start = isFar ? column - Math.floor(room / 2) : Math.min(indent, column - 1);
  const before = (isFar ? '...' : '') + source.slice(start, column - 1);
  const text = before + source.slice(column - 1);
  return [
    margin + (text.length > room ? `${text.slice(0, room - 3)}...` : text),
    `${'| '.padStart(margin.length)}${' '.repeat(countColumns(before))}${style.red('^')}`,
  ];
}

/** Formats an error's location and message, followed by its source line. */
export const sourceErrorLines = (error: SourceError, style: TerminalStyle): string[] => [
  ...messageLines(error, style.width),
  ...caretLines(error, style),
];

/** @param hasFailure whether the errors accompany a failure, which they might explain */
export function typeErrorLines(
  errors: readonly SourceError[],
  hasFailure: boolean,
  style: TerminalStyle,
  maxShown = MAX_SHOWN_ERRORS,
): string[] {
  const [first, ...others] = errors.slice(0, maxShown);
  if (!first) return [];
  const remark = hasFailure ? ', which may explain the failure' : ' (graded anyway)';
  const shown = errors.length > maxShown ? `. The first${maxShown > 1 ? ` ${maxShown}` : ''}` : '';
  return [
    style.yellow(`${formatCount(errors.length, 'type error')}${remark}${shown}:`),
    ...sourceErrorLines(first, style),
    ...others.flatMap((error) => messageLines(error, style.width)),
  ];
}

/** @param sourceErrors the first of the `messages`, with their source lines */
export function buildErrorLines(
  messages: readonly string[],
  sourceErrors: readonly SourceError[] | undefined,
  style: TerminalStyle,
): string[] {
  const more = messages.length - MAX_SHOWN_ERRORS;
  return [
    ...messages.slice(0, MAX_SHOWN_ERRORS).flatMap((text, i) => {
      const error = sourceErrors?.[i];
      return error ? sourceErrorLines(error, style) : wrapText(text, style.width, '  ');
    }),
    ...(more > 0 ? [`  … and ${more} more.`] : []),
  ];
}
