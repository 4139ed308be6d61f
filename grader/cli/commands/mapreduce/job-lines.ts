/** Formats the progress and the result of a MapReduce job on real files. */
import type { FileJob, JobState, WorkerState } from '../../../cluster/file-jobs/index.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import type { TerminalStyle } from '../../../formats/text/terminal-style.ts';

const BAR_WIDTH = 20;

const formatBar = (done: number, of: number, { unicode }: TerminalStyle): string => {
  const filled = Math.round((BAR_WIDTH * Math.min(done, of)) / of);
  const [full, empty] = unicode ? ['█', '░'] : ['#', '.'];
  return full.repeat(filled) + empty.repeat(BAR_WIDTH - filled);
};

const describeWorker = ({ worker, isRunning, mapped }: WorkerState): string =>
  `${worker} ${isRunning ? mapped : 'down'}`;

/** Shows the job's progress, and how many map tasks each worker has completed. */
export function progressLine(state: JobState, job: FileJob, style: TerminalStyle): string {
  const { pieces, reducers } = job;
  // Cap the count, because a backup attempt may complete the same task again.
  const mapped = Math.min(
    pieces.length,
    state.workers.reduce((sum, one) => sum + one.mapped, 0),
  );
  const line =
    `map ${formatBar(mapped, pieces.length, style)} ${mapped}/${pieces.length}  ` +
    `reduce ${state.written}/${reducers}  ${state.workers.map(describeWorker).join(' · ')}`;
  return line.length < style.width ? line : `${line.slice(0, style.width - 2)}…`;
}

export type FinishedFile = { readonly file: string; readonly lines: number };

/** Summarizes a finished job and lists its output files. */
export function finishedLines(
  { pieces, reducers }: FileJob,
  { workers }: JobState,
  seconds: number,
  files: readonly FinishedFile[],
): string[] {
  const tasks = [formatCount(pieces.length, 'map task'), formatCount(reducers, 'reduce task')].join(
    ' and ',
  );
  const costs = workers.map((one) => `${one.worker} ${one.seconds.toFixed(1)} s`).join(', ');
  const width = Math.max(...files.map(({ file }) => file.length));
  return [
    `Done in ${seconds.toFixed(1)} s: ${tasks} on ${formatCount(workers.length, 'worker')}.`,
    `CPU time: ${costs}.`,
    '',
    ...files.map(({ file, lines }) => `  ${file.padEnd(width)}  ${formatCount(lines, 'line')}`),
  ];
}
