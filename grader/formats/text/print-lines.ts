/** Shows what a program printed with `console` or `env.trace`. */
import type { TraceEvent } from '#harness';
import { formatCommand } from '../../course/format-command.ts';
import { formatDetails } from '../../../labs/harness/timeline/describe.ts';
import { makePrintable, wrapText as wrapColumns } from '../../../labs/harness/timeline/text.ts';
import type { FailureDetails } from '../../engine/parent/score/score.ts';
import { isPrint, LAST_PRINTS, type Print } from '../../engine/protocol/print-log.ts';
import { shownRun } from '../../engine/parent/score/shown-run.ts';
import { formatInteger, formatMs } from '../../kit/values.ts';
import { commandLines, wrapText, type TerminalStyle } from './terminal-style.ts';

/**
 * Each printed message is truncated to `MAX_ROWS` rows in a terminal, or to a single line of
 * `MAX_PIPED_WIDTH` columns in piped output.
 */
const MAX_ROWS = 2;
const MAX_PIPED_WIDTH = 300;

const CUT_OFF =
  'Recording stopped at the limit for an event that hangs, so later prints are missing.';

/** Whether the program's output is incomplete because the run was too long to trace in full. */
const isExcerpt = ({ eventsBeforeKill, hasLastPrints, trace }: FailureDetails): boolean =>
  eventsBeforeKill ? !hasLastPrints : trace?.isUntraced === true;

const formatPrint = ({ text, details }: Print): string =>
  makePrintable(details === undefined ? text : `${text} ${formatDetails(details)}`, true);

function printRow(print: Print, style: TerminalStyle): string[] {
  const head = `    ${print.at.toFixed(3).padStart(10)}  ${print.node}  `;
  const whole = formatPrint(print);
  const rows = style.isPiped
    ? wrapColumns(whole, MAX_PIPED_WIDTH, 1, '…')
    : wrapColumns(whole, style.width - head.length, MAX_ROWS, '…');
  return rows.map((row, i) => (i === 0 ? head : ' '.repeat(head.length)) + row);
}

type RecentPrints = {
  readonly shown: readonly Print[];
  /** The node that caused the failure, if the prints are its own. */
  readonly node: string | undefined;
  readonly isCutOff: boolean;
  /** Whether there may be later prints that weren't recorded. */
  readonly isPartial: boolean;
};

/** Finds the latest output of the node that caused the failure, or else of the other nodes. */
function findRecentPrints(failure: FailureDetails): RecentPrints {
  const run = shownRun(failure);
  const prints = (failure.eventsBeforeKill ?? run?.tail ?? []).filter(isPrint);
  const node = run?.violation?.node ?? failure.exceeded?.node;
  const own = prints.filter((print) => print.node === node);
  const shown = (own.length > 0 ? own : prints).slice(-LAST_PRINTS);
  const isCutOff = prints.some((print) => print.isCutOff);
  const isPartial = isExcerpt(failure) || isCutOff;
  return { shown, node: own.length > 0 ? node : undefined, isCutOff, isPartial };
}

/** Shows the latest print on one row. */
export function lastPrintLine(failure: FailureDetails, { width }: TerminalStyle): string[] {
  const { shown, isPartial } = findRecentPrints(failure);
  return shown.slice(-1).flatMap((print) => {
    const head = `  ${isPartial ? 'A' : 'Last'} print of ${print.node}, at ${formatMs(print.at)}: `;
    return head + wrapColumns(formatPrint(print), width - head.length, 1, '…').join('');
  });
}

/** Shows the latest prints, and the command that shows more. */
export function lastPrintLines(failure: FailureDetails, style: TerminalStyle): string[] {
  const { shown, node, isCutOff, isPartial } = findRecentPrints(failure);
  if (shown.length === 0) return [];
  const title = isPartial ? 'Some printed lines' : 'Last printed lines';
  const who = node === undefined ? '' : ` of ${node}`;
  const command = failure.savedPath
    ? formatCommand(`replay ${failure.savedPath}`, '', style.commandPrefix)
    : failure.replay;
  return [
    `  ${title}${who}:`,
    ...shown.flatMap((print) => printRow(print, style)),
    ...(isCutOff ? wrapText(CUT_OFF, style.width, '    ') : []),
    ...(command ? commandLines('    More prints: ', command, style.width) : []),
  ];
}

/** Warns if some of the program's output is missing from a replay. */
export function missingPrintLines(
  events: readonly TraceEvent[],
  failure: FailureDetails | undefined,
  { width }: TerminalStyle,
): string[] {
  const prints = events.filter(isPrint);
  const [first] = prints;
  if (!first) return [];
  if (failure && isExcerpt(failure))
    return wrapText(
      'This run is too long to trace, so prints may be missing. To see all prints up to a ' +
        'given time, add --to MS.',
      width,
    );
  const omitted =
    first.omittedCount &&
    `The run printed more than a replay can hold, so ${formatInteger(first.omittedCount)} ` +
      'earlier prints are missing. To see them, print less.';
  const cutOff = prints.some((print) => print.isCutOff) && CUT_OFF;
  return [omitted, cutOff].flatMap((text) => (text ? wrapText(text, width) : []));
}

/** Gives each line of a multiline print its own row, with the time and the node. */
export const splitPrints = (events: readonly TraceEvent[]): TraceEvent[] =>
  events.flatMap((event): TraceEvent[] => {
    if (!isPrint(event)) return [event];
    const { details: _, ...bare } = event;
    const lines = event.text.trimEnd().split(/\r?\n/);
    return lines.map((text, i) => ({ ...(i === lines.length - 1 ? event : bare), text }));
  });
