/** Shows where a stalled program is waiting, with one row for each `await`. */
import type { LongWait } from '../../engine/parent/evidence/long-waits.ts';
import { toFileName } from '../../engine/parent/evidence/turn-listing.ts';
import { formatMs } from '../../kit/values.ts';
import { countColumns } from './count-columns.ts';
import { truncateLine } from './grade-lines.ts';
import { appendPlace, type TerminalStyle } from './terminal-style.ts';

/** If whole paths would leave less room than this for the source, only file names are shown. */
const MIN_SOURCE_COLUMNS = 24;

function describeWait({ node, tasks, duration }: LongWait): string {
  const time = formatMs(Math.floor(duration));
  return tasks === 1
    ? `  Pending for ${time} on ${node}: `
    : `  Pending for up to ${time} on ${node} (${tasks} tasks): `;
}

const countSourceColumns = (wait: LongWait, { width }: TerminalStyle): number =>
  width - countColumns(`${describeWait(wait)}  ${wait.file}:${wait.line}`);

/** If a line doesn't fit, leaves out what precedes its `await` first. */
function fitSource(source: string, columns: number): string {
  const start = countColumns(source) > columns ? source.indexOf('await') : 0;
  return truncateLine(start > 0 ? `… ${source.slice(start)}` : source, Math.max(1, columns));
}

export function longWaitLines(waits: readonly LongWait[], style: TerminalStyle): string[] {
  const hasRoom = waits.every((wait) => countSourceColumns(wait, style) >= MIN_SOURCE_COLUMNS);
  return waits
    .map((wait) => (hasRoom ? wait : { ...wait, file: toFileName(wait.file) }))
    .flatMap((wait) => {
      const source = fitSource(wait.source, countSourceColumns(wait, style));
      return appendPlace([describeWait(wait) + source], wait, style);
    });
}
