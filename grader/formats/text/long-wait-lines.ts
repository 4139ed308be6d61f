/** Shows where a stalled program is waiting, with one row for each `await`. */
import type { LongWait } from '../../engine/parent/evidence/long-waits.ts';
import { toFileName } from '../../engine/parent/evidence/turn-listing.ts';
import { formatMs } from '../../kit/values.ts';
import { countColumns } from './count-columns.ts';
import { truncateLine } from './grade-lines.ts';
import { appendPlace, type TerminalStyle } from './terminal-style.ts';

const MIN_SOURCE_COLUMNS = 20;

function waitLine(wait: LongWait, style: TerminalStyle): string[] {
  const { node, tasks, source } = wait;
  const duration = formatMs(Math.floor(wait.duration));
  const lead =
    tasks === 1
      ? `  ${node} has waited ${duration}`
      : `  ${node} has waited ${duration} (oldest of ${tasks})`;
  const findRoom = (file: string): number => style.width - countColumns(`  ${file}:${wait.line}`);
  // The place matters more than the source, so a narrow terminal gets only the file's name.
  const text = `${lead} at: ${source}`;
  const hasRoom = findRoom(wait.file) >= lead.length + MIN_SOURCE_COLUMNS;
  const file = hasRoom ? wait.file : toFileName(wait.file);
  return appendPlace([truncateLine(text, findRoom(file))], { file, line: wait.line }, style);
}

export const longWaitLines = (waits: readonly LongWait[], style: TerminalStyle): string[] =>
  waits.flatMap((wait) => waitLine(wait, style));
