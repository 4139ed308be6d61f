/** Formats the progress and the result of a MapReduce job on real files. */
import {
  MAX_PAIR_BYTES,
  MAX_PAIRS,
  type FileJob,
  type JobState,
  type WorkerState,
} from '../../../cluster/file-jobs/index.ts';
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

/** Explains that a job has outgrown what the assignment asks of a program, if it has. */
export function describeOversize({ emitted }: JobState, slower: number): string | undefined {
  const { pairs, bytes } = emitted;
  if (pairs <= MAX_PAIRS && bytes <= MAX_PAIR_BYTES) return undefined;
  return (
    `This job has emitted ${formatCount(pairs, 'pair')} (${(bytes / 1e6).toFixed(1)} MB) so far, ` +
    `but a Lab 2 program only has to handle ${MAX_PAIRS.toLocaleString('en')} ` +
    `(${MAX_PAIR_BYTES / 1e6} MB). If it stalls, press q, and use less input or run again with ` +
    `--slower ${Math.min(1000, slower * 25)}.`
  );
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
