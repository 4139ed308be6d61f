/** Renders a compact list of calls, such as "isMajority(2, 5) → true · stepDown() { role = 0 }". */
import stringWidth from 'string-width';
import type { Binding, FunctionRun } from '../../engine/parent/evidence/function-runs.ts';
import { fitText } from './function-lines.ts';
import { truncateLine } from './grade-lines.ts';
import type { TerminalStyle } from './terminal-style.ts';

/** The longest argument to print, and the longest result or assigned value. */
type Limits = readonly [argument: number, result: number];
const SHORTEST: Limits = [20, 36];
const LIMITS: readonly Limits[] = [[70, 80], [36, 70], [20, 70], SHORTEST];
const MAX_CALLS = 60;
const MAX_ESSENTIAL_ROWS = 3;
const OMITTED: Binding = { name: '…', values: [] };
const LABEL = 'Also ran';
const INDENT = ' '.repeat(6);

const hasResult = ({ results }: FunctionRun): boolean => results.some((one) => one !== 'undefined');
const listLasting = ({ writes }: FunctionRun): Binding[] =>
  writes.filter(({ isMinor }) => !isMinor);

function formatCall(run: FunctionRun, [maxArgument, maxResult]: Limits): string {
  const join = (values: readonly string[], maxLength: number): string | undefined => {
    const text = values.join(' | ');
    return text !== '' && text.length <= maxLength ? text : undefined;
  };
  const formatWrite = ({ name, values }: Binding): string =>
    values.length > 0
      ? `${name} = ${join(values, maxResult) ?? '…'}`
      : (join([name], maxResult + maxArgument) ?? '…');
  const parameters = run.parameters.map(({ name, values, isField }) => {
    const value = join(values, maxArgument);
    return isField && value ? `${name}: ${value}` : (value ?? name);
  });
  const result = join(run.results, maxResult) ?? (hasResult(run) ? '…' : undefined);
  const uncalled = run.isResumed ? `${run.name} resumes` : `a callback in ${run.name}`;
  return [
    run.callCount === 0 ? uncalled : `${run.name}(${parameters.join(', ')})`,
    ...(run.callCount > 1 ? [`×${run.callCount}`] : []),
    ...(result === undefined ? [] : [`→ ${result}`]),
    ...(run.writes.length > 0
      ? [`{ ${[...new Set(run.writes.map(formatWrite))].join('; ')} }`]
      : []),
  ].join(' ');
}

/** Cutting a row is harmless if at least this much of its last write is left. */
const MIN_WRITE_LENGTH = 20;

/**
 * Formats a call in `room` columns, by leaving out its minor writes and shortening its values. If
 * its lasting writes still don't fit, the result has room for two rows.
 */
function fitCall(run: FunctionRun, limits: Limits, room: number): string {
  // Of several assignments to one field, only the last one counts.
  const lasting = listLasting(run).filter(
    ({ name }, i, all) => all.findLastIndex((other) => other.name === name) === i,
  );
  const isShorter = lasting.length > 0 && lasting.length < run.writes.length;
  const brief = isShorter ? { ...run, writes: [OMITTED, ...lasting] } : run;
  const forms = LIMITS.slice(LIMITS.indexOf(limits)).flatMap((one) =>
    [run, brief].map((version) => formatCall(version, one)),
  );
  const shortest = formatCall(brief, SHORTEST);
  if (shortest.length <= room) return forms.find((form) => form.length <= room) ?? shortest;
  const beforeLast = formatCall({ ...brief, writes: brief.writes.slice(0, -1) }, SHORTEST);
  if (lasting.length === 0 || beforeLast.length + MIN_WRITE_LENGTH <= room)
    return truncateLine(shortest, room);
  const roomy = formatCall(brief, [20, 70]);
  return roomy.length <= 2 * room - MIN_WRITE_LENGTH ? roomy : shortest;
}

/** Puts as many calls on each row as fit. */
function packCalls(calls: readonly string[], width: number): string[] {
  const wrap = (text: string, indent: string): string[] =>
    stringWidth(indent + text) <= width ? [indent + text] : fitText(text, width, indent);
  const rows = calls.slice(0, 1).flatMap((call) => wrap(`${LABEL}: ${call}`, '    '));
  for (const call of calls.slice(1)) {
    const joined = `${rows.at(-1)} · ${call}`;
    if (stringWidth(joined) <= width) rows[rows.length - 1] = joined;
    else rows.push(...wrap(call, INDENT));
  }
  return rows;
}

/**
 * Ranks a call for omission when the list is too long. Getters are omitted first, then calls with
 * no result, then small functions that run repeatedly.
 */
function getOmissionOrder(run: FunctionRun): number {
  if (run.writes.length > 0) return 3;
  if (run.parameters.length === 0 && run.callCount > 0) return 0;
  if (!hasResult(run)) return 1;
  if (run.callCount > 1 && run.lines.length <= 2) return 2;
  return 3;
}

const isPredicate = ({ parameters, results }: FunctionRun): boolean =>
  parameters.length > 0 && results.some((result) => result === 'true' || result === 'false');

/** Replaces a call's writes with an ellipsis. */
const foldWrites = (run: FunctionRun): FunctionRun =>
  listLasting(run).length > 0 ? { ...run, writes: [OMITTED] } : run;

/**
 * Lists calls with their arguments, results and writes. If the list exceeds `maxRows`, values are
 * shortened first, and then calls are omitted and counted. A call that changed lasting state stays,
 * even if that takes more rows.
 * @param unlistedCount how many more functions ran
 */
export function callLines(
  runs: readonly FunctionRun[],
  { width }: TerminalStyle,
  maxRows: number,
  unlistedCount = 0,
): string[] {
  let listed = runs.filter(({ isWrapper }) => !isWrapper).slice(0, MAX_CALLS);
  if (listed.length === 0) return [];
  const render = (limits: Limits): string[] => {
    const calls = listed.map((run, i) =>
      fitCall(run, limits, width - INDENT.length - (i === 0 ? LABEL.length : 0)),
    );
    const more = runs.length + unlistedCount - listed.length;
    return packCalls(more > 0 ? [...calls, `${more} more`] : calls, width);
  };
  const complete = LIMITS.map(render).find((rows) => rows.length <= maxRows);
  if (complete) return complete;

  const byLength = (a: FunctionRun, b: FunctionRun): number =>
    formatCall(b, SHORTEST).length - formatCall(a, SHORTEST).length;
  const optional = listed
    .filter((run) => listLasting(run).length === 0)
    .toSorted((a, b) => getOmissionOrder(a) - getOmissionOrder(b) || byLength(a, b));
  const omit = (candidates: readonly FunctionRun[], rows: number): void => {
    for (const omitted of candidates)
      if (listed.length > 1 && render(SHORTEST).length > rows)
        listed = listed.filter((run) => run !== omitted);
  };
  omit(
    optional.filter((run) => !isPredicate(run)),
    maxRows,
  );

  // What remains is what the node decided and changed, which is worth a few more rows.
  const rows = Math.max(maxRows, MAX_ESSENTIAL_ROWS);
  for (const folded of listed.toSorted(byLength))
    if (render(SHORTEST).length > rows)
      listed = listed.map((run) => (run === folded ? foldWrites(run) : run));
  omit(optional, rows);
  return render(SHORTEST);
}
