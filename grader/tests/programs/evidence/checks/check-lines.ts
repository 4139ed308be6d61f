/** Checks which lines of a call are said to have run, or to have been skipped. */
import { isLogged } from '../log/add-logging.ts';
import type { Frame, Step } from '../log/frame.ts';
import {
  coversLine,
  isFunction,
  isStatement,
  listAncestors,
  listParts,
  type Part,
} from '../log/parts.ts';
import type { Claim } from './claim.ts';
import type { ShownCall, ShownLine } from './shown-call.ts';

/** The only falsehood that the course accepts, because avoiding it would take a probe per line. */
export const AFTER_THROW = 'an earlier part of its statement threw';

/** A call, with its steps in one event. They include those of its short callbacks. */
export type LoggedCall = {
  readonly frame: Frame;
  readonly func: Part;
  readonly steps: readonly Step[];
};

/** Returns the call's first step in the event, if the call had begun in an earlier one. */
function findResumption({ frame, steps }: LoggedCall): Step | undefined {
  const first = steps.find((step) => step.frame === frame);
  return first?.phase === 'enter' ? undefined : first;
}

/** Returns the first part that begins on a line or, as for `.length`, the innermost around it. */
function findPartOnLine({ func }: LoggedCall, line: number): Part | undefined {
  const parts = listParts(func).slice(1).filter(isLogged);
  return (
    parts.find((part) => part.line === line) ?? parts.findLast((part) => coversLine(part, line))
  );
}

/** Whether the call went on, or ended, while the statement around a part was half evaluated. */
function isCutShort({ frame, steps }: LoggedCall, part: Part): boolean {
  const statement = [part, ...listAncestors(part)].find(isStatement);
  const own = steps.filter((step) => step.frame === frame);
  const last = own.findLast(({ open }) => open[0] === statement);
  const unfinished = last?.open.slice(1) ?? [];
  const isWaiting = unfinished.at(-1)?.node.type === 'AwaitExpression' && last === own.at(-1);
  return unfinished.length > 0 && !isWaiting;
}

function findFaultOfRan(call: LoggedCall, line: number): string | undefined {
  const { steps } = call;
  const part = findPartOnLine(call, line);
  if (!part || steps.some((step) => step.part === part || step.part.line === line))
    return undefined;
  // A line such as `}, 5);` also ends something.
  if (steps.some((step) => step.phase === 'end' && step.part.lastLine === line)) return undefined;
  // A statement that waits runs in two events, and both may quote its beginning.
  const resumed = findResumption(call);
  const begun = resumed ? [...resumed.open, resumed.part] : [];
  const isAwaited = begun.some((outer) => coversLine(outer, line));
  if (resumed && isAwaited && line <= resumed.part.lastLine) return undefined;
  if (resumed?.open.includes(part)) return undefined;
  return isCutShort(call, part) ? AFTER_THROW : "it didn't run";
}

function findFaultOfSkipped(call: LoggedCall, line: number): string | undefined {
  const { frame, steps } = call;
  const begun = steps.filter((step) => step.frame === frame && step.phase === 'begin');
  if (begun.some(({ part }) => part.line === line && !isFunction(part))) return 'it ran';
  const isReached = begun.some(({ part }) => part.line < line);
  const isAbove = line < (findResumption(call)?.part.line ?? 0);
  return isAbove && !isReached ? 'the call had passed it before it waited' : undefined;
}

/** A quote may leave out a statement that ran only if it marks the gap. */
function findOmission({ frame, steps }: LoggedCall, { lines }: ShownCall, shown: ShownLine) {
  const previous = lines[lines.indexOf(shown) - 1];
  if (shown.isAfterGap || !previous || previous.isNextIteration !== shown.isNextIteration) return;
  const isQuoted = (line: number): boolean => lines.some((other) => other.line === line);
  const start = steps.findIndex(({ part }) => part.line === previous.line);
  const omitted = steps
    .slice(Math.max(0, start))
    .find(
      ({ part, phase, frame: owner }) =>
        owner === frame &&
        phase === 'begin' &&
        isStatement(part) &&
        !/^(Try|DoWhile)/.test(part.node.type) &&
        previous.line < part.line &&
        part.line < shown.line &&
        !isQuoted(part.line),
    );
  return omitted && 'a statement before it is left out without a mark';
}

/** Printed code may be wrapped, and may be cut with an ellipsis. */
function isSourceText({ func }: LoggedCall, { line, text }: ShownLine): boolean {
  const source = listAncestors(func).at(-1)?.text.split('\n')[line - 1] ?? '';
  const real = source.replaceAll(/\s/g, '');
  const shown = text.replaceAll(/\s/g, '');
  return real === shown || (shown.endsWith('…') && real.startsWith(shown.slice(0, -1)));
}

export function checkLines(shown: ShownCall, call: LoggedCall): Claim[] {
  return shown.lines.flatMap((shownLine): Claim[] => {
    const { line, state } = shownLine;
    if (state === 'plain') return [];
    const findFault = state === 'ran' ? findFaultOfRan : findFaultOfSkipped;
    const fault =
      (!isSourceText(call, shownLine) && 'the line has other code') ||
      findFault(call, line) ||
      (shown.view === 'quote' && findOmission(call, shown, shownLine));
    const text = `${shown.file}:${line} ${shownLine.text.trim()}`;
    return [{ kind: `${shown.view}: ${state}`, text, fault }];
  });
}
