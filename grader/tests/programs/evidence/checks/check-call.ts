import type { Frame, Step } from '../log/frame.ts';
import { coversLine, isShortFunction } from '../log/parts.ts';
import type { LoggedTurn, RunLog } from '../log/run-logger.ts';
import { checkLines, type LoggedCall } from './check-lines.ts';
import { isParameterPattern } from './check-places.ts';
import { checkValues } from './check-values.ts';
import { chooseTruest, type Claim } from './claim.ts';
import type { ShownCall } from './shown-call.ts';

/** Lists the calls as whose part a frame may be shown. A short callback goes with its creator. */
function listOwners(frame: Frame | undefined): Frame[] {
  if (!frame?.func) return [];
  return [frame, ...(isShortFunction(frame.func) ? listOwners(frame.outer) : [])];
}

/** Lists the calls in an event of the functions that contain all of the shown lines. */
function listCalls({ file, line, lines }: ShownCall, steps: readonly Step[]): LoggedCall[] {
  const last = Math.max(line, ...lines.map((shown) => shown.line));
  const byOwner = new Map<Frame, Step[]>();
  for (const step of steps)
    for (const owner of listOwners(step.frame)) byOwner.getOrInsert(owner, []).push(step);
  return [...byOwner].flatMap(([frame, own]) => {
    const { func } = frame;
    // A function's name may be on the line before it.
    const isMatch = func?.file === file && coversLine(func, last) && func.line <= line + 1;
    return isMatch ? [{ frame, func, steps: own }] : [];
  });
}

/** Checks a shown call against the real call that fits it best, so it can't mix two of them. */
export function checkCall(shown: ShownCall, turns: readonly LoggedTurn[], log: RunLog): Claim[] {
  const readings = turns.flatMap(({ steps }) =>
    listCalls(shown, steps).map((call) => [
      ...checkLines(shown, call),
      ...checkValues(shown, call, steps),
    ]),
  );
  const { view, file, line } = shown;
  if (readings.length === 0 && view === 'throw' && isParameterPattern(shown, log)) return [];
  const missing = { kind: `${view}: ran`, text: `${file}:${line}`, fault: "it wasn't called" };
  return chooseTruest(readings) ?? [missing];
}
