/**
 * A script ends where its rule was broken. Without a fault the same may happen a little later, so
 * a fault is blamed only after the run without it has gone on.
 */
import type { Millis, Script } from '#harness';
import type { RunOutcome } from '../../kit/lab-kit.ts';
import { RUN_ENDS } from '../grading/verdict.ts';
import { faultPieces, limitEvents, removePieces } from './script-pieces.ts';
import type { ShrinkTrials } from './shrink-trials.ts';

/** A run goes on for as long again as it has lasted, and longer than any deadline of a rule. */
const MIN_RUN_ON: Millis = 30_000;
/** What a longer run would do remains unknown. */
const MAX_RUN_EVENTS = 30_000;
/** If a search has stopped early, only a short run with so few faults is worth the test. */
const MAX_TESTED_FAULTS = 8;
/** A reader would rather have a fault less than a run that is shorter by so many events. */
const EVENTS_PER_FAULT = 200;

export type TestedScript = {
  readonly script: Script;
  /** What comes of it without each of its faults alone, as far as that is known. */
  readonly without: readonly RunOutcome[];
};

function extendScript(script: Script): Script {
  const { until = 0 } = script;
  return { ...limitEvents(script, MAX_RUN_EVENTS), until: until + Math.max(until, MIN_RUN_ON) };
}

const isConclusive = ({ verdict, violation }: RunOutcome): boolean =>
  verdict === 'pass' || (violation !== undefined && violation.rule !== RUN_ENDS);

/**
 * Takes away each fault alone, and lets the run go on. A fault that proves needless is left out.
 * @param reduce shortens the script that is left then
 */
export async function testFaults(
  script: Script,
  trials: ShrinkTrials,
  reduce: (script: Script) => Promise<Script>,
): Promise<TestedScript> {
  const faults = faultPieces(script);
  const without: RunOutcome[] = [];
  if (faults.length === 0 || (trials.stop && (trials.isLong || faults.length > MAX_TESTED_FAULTS)))
    return { script, without };
  const events = trials.countEvents(script);
  if (2 * events > MAX_RUN_EVENTS) return { script, without };
  for (const fault of faults) {
    const rest = removePieces(script, [fault]);
    const run = await trials.runOn(extendScript(rest));
    if (run && trials.isSameFailure(run) && run.events <= 1.5 * events + EVENTS_PER_FAULT) {
      const later = trials.accept(rest, run);
      return testFaults(await reduce(later), trials, reduce);
    }
    // The runs without the other faults would be just as long.
    if (!run || !isConclusive(run)) break;
    without.push(run);
  }
  return { script, without };
}
