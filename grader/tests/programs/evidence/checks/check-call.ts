import { listOwners, type Frame, type Step } from '../log/frame.ts';
import { coversLine } from '../log/parts.ts';
import type { LoggedEffect, RunLog } from '../log/run-logger.ts';
import { AFTER_THROW, checkLines, type LoggedCall } from './check-lines.ts';
import { isParameterPattern } from './check-places.ts';
import { checkValues } from './check-values.ts';
import type { Claim } from './claim.ts';
import type { ShownCall } from './shown-call.ts';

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

/** The steps that some code may be shown for, and all the steps of their event. */
export type Source = { readonly own: readonly Step[]; readonly all: readonly Step[] };

export const listEffectSources = (effects: readonly LoggedEffect[]): Source[] =>
  effects.flatMap(({ listOwnSteps, turnSteps }) =>
    listOwnSteps().map((own) => ({ own, all: turnSteps })),
  );

export const isTrue = (claims: readonly Claim[]): boolean =>
  claims.every(({ fault }) => !fault || fault === AFTER_THROW);

/**
 * Checks a shown call against the calls in `sources`. Text doesn't say which of those is meant, but
 * all of it must be true of one. Otherwise it's reported against the last.
 */
export function checkCall(shown: ShownCall, sources: readonly Source[], log: RunLog): Claim[] {
  const readings = sources.flatMap(({ own, all }) =>
    listCalls(shown, own).map((call) => [
      ...checkLines(shown, call),
      ...checkValues(shown, call, all),
    ]),
  );
  const { view, file, line } = shown;
  if (readings.length === 0 && view === 'throw' && isParameterPattern(shown, log)) return [];
  const fault = "it wasn't called for this event";
  const missing = { kind: `${view}: ran`, text: `${file}:${line}`, fault };
  return readings.find(isTrue) ?? readings.at(-1) ?? [missing];
}
