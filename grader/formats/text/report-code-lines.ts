/** Lays out the student's code in the rows that a report has for it. */
import { groupBy } from '../../util/group-by.ts';
import type { CodeExcerpt } from '../../engine/parent/evidence/code-excerpts.ts';
import type { ExecutedLine, FunctionRun } from '../../engine/parent/evidence/function-runs.ts';
import type { QuotedEvent } from '../../viewer/run-document.ts';
import { headingLines } from './excerpt-heading.ts';
import { chosenLines, describeCaller, fitText, titleLines } from './function-lines.ts';
import type { TerminalStyle } from './terminal-style.ts';

type Candidate = {
  readonly excerpt: CodeExcerpt;
  readonly run: FunctionRun;
  readonly line: ExecutedLine;
};

const listRuns = ({ frames, runs }: CodeExcerpt): FunctionRun[] => [...frames, ...runs];

const toPlace = ({ run, line }: Candidate): string => `${run.file}:${line.line}`;

const keepFirstOfPlace = (candidates: readonly Candidate[]): Candidate[] =>
  [...groupBy(candidates, toPlace).values()].map(([first]) => first);

/**
 * Lists an event's lines, starting with those nearest to what the rule cites: the last ones, unless
 * it asks about the event itself. Each is from the cited call, or else the last one.
 */
function listEventLines(
  excerpt: CodeExcerpt,
  isWanted: (candidate: Candidate) => boolean,
): Candidate[] {
  const lastCallFirst = listRuns(excerpt).toReversed();
  const all = lastCallFirst
    .toSorted((a, b) => Number(!!b.isCited) - Number(!!a.isCited))
    .flatMap((run) => run.lines.map((line) => ({ excerpt, run, line })));
  const direction = excerpt.isFocus ? 1 : -1;
  return keepFirstOfPlace(all.filter(isWanted)).toSorted(
    (a, b) => direction * (a.line.order - b.line.order),
  );
}

/** Whether the line threw, called the code that threw, or wrote the field that it used. */
const isCause = ({ excerpt: { frames, origin }, run, line }: Candidate): boolean =>
  frames.includes(run)
    ? line.line === run.line && (run === frames[0] || run.lines.length > 1)
    : origin?.funcIndex === run.funcIndex && origin.line === line.line;

/**
 * Lists the lines in the order in which they get rows: an exception's causes, and then each event's
 * deciding lines. If `isComplete`, the rest follow, including lines that ran in several events.
 */
function listCandidates(excerpts: readonly CodeExcerpt[], isComplete: boolean): Candidate[] {
  const list = (isWanted: (candidate: Candidate) => boolean): Candidate[] =>
    excerpts.flatMap((excerpt) => listEventLines(excerpt, isWanted));
  const deciding = list(({ line }) => line.isDeciding);
  const rest = isComplete ? [...deciding, ...list(({ run }) => !run.isWrapper)] : [];
  return [...list(isCause), ...keepFirstOfPlace(deciding), ...rest];
}

/** Lists the excerpts' events in the order in which they get rows, for the viewer to start at. */
export function listQuotedEvents(excerpts: readonly CodeExcerpt[] = []): QuotedEvent[] {
  const quoted = new Set(listCandidates(excerpts, true).map(({ excerpt }) => excerpt));
  return [...quoted].map(({ node, at, event }) => ({ node, at, event }));
}

/**
 * Shows as many lines as fit in `maxRows`, under the names of their events and functions.
 * @param isComplete whether spare rows go to the lines that decided nothing
 */
export function reportCodeLines(
  excerpts: readonly CodeExcerpt[],
  style: TerminalStyle,
  maxRows: number,
  isComplete = true,
): string[] {
  const chosen = new Set<ExecutedLine>();
  const rowsByRun = new Map<FunctionRun, string[]>();
  const isShown = (excerpt: CodeExcerpt): boolean =>
    listRuns(excerpt).some((run) => rowsByRun.has(run));
  let room = maxRows;
  for (const { excerpt, run, line } of listCandidates(excerpts, isComplete)) {
    if (chosen.has(line)) continue;
    const title = titleLines(run, style, true, describeCaller(excerpt.frames, run));
    const rows = [...title, ...chosenLines(run, new Set([...chosen, line]), style, true)];
    const headingRows = isShown(excerpt) ? 0 : headingLines(excerpt, style).length;
    const cost = headingRows + rows.length - (rowsByRun.get(run)?.length ?? 0);
    if (cost > room) continue;
    chosen.add(line);
    rowsByRun.set(run, rows);
    room -= cost;
    if (room === 0) break;
  }
  const omittedLines = ({ omitted = [] }: CodeExcerpt): string[] => {
    const rows = omitted.flatMap((text) => fitText(text, style.width, '    '));
    if (!isComplete || rows.length > room) return [];
    room -= rows.length;
    return rows.map(style.dim);
  };
  return excerpts
    .filter(isShown)
    .flatMap((excerpt) => [
      ...headingLines(excerpt, style).map(style.dim),
      ...listRuns(excerpt).flatMap((run) => rowsByRun.get(run) ?? []),
      ...omittedLines(excerpt),
    ]);
}
