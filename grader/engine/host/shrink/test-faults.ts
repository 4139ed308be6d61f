/**
 * Tests whether each fault in a shrunk script (a recorded run) is necessary. Without the fault, the
 * violation might just happen later, so each test runs past the original end.
 */
import type { Millis, Script } from '#harness';
import type { RunOutcome } from '../../../kit/lab-kit.ts';
import { TERMINATION_RULE } from '../../run/verdict.ts';
import { listScriptFaults, limitEvents, removePieces } from '../../run/script-pieces.ts';
import type { ShrinkTrials } from './shrink-trials.ts';

/**
 * Each test doubles the run's duration, but extends it by at least this much, which is longer than
 * most rules' deadlines. Lab 2's deadline for a job can be longer.
 */
const MIN_EXTENSION: Millis = 30_000;
/** A run that needs more events than this is inconclusive. */
const MAX_RUN_EVENTS = 30_000;
/** If shrinking stopped early, test only runs that are short and have at most this many faults. */
const MAX_TESTED_FAULTS = 8;
/** Removing a fault may lengthen the run by up to 50% plus this many events. */
const EVENTS_PER_FAULT = 200;

export type TestedScript = {
  readonly script: Script;
  /** The outcome of the run without each fault, in order. Undefined if a fault is untested. */
  readonly runsWithoutFault: readonly (RunOutcome | undefined)[];
};

function extendScript(script: Script): Script {
  const { until = 0 } = script;
  return { ...limitEvents(script, MAX_RUN_EVENTS), until: until + Math.max(until, MIN_EXTENSION) };
}

/** A run that fails only because it never finished says nothing about the fault. */
const isConclusive = ({ verdict, violation }: RunOutcome): boolean =>
  verdict === 'pass' || (violation !== undefined && violation.rule !== TERMINATION_RULE);

/**
 * Reruns the script without each fault in turn, and drops the faults that prove unnecessary.
 * @param reduce shrinks the script again after a fault is dropped
 */
export async function testFaults(
  script: Script,
  trials: ShrinkTrials,
  reduce: (script: Script) => Promise<Script>,
): Promise<TestedScript> {
  const faults = listScriptFaults(script);
  const runsWithoutFault: (RunOutcome | undefined)[] = [];
  const isTooCostly = trials.isLong || faults.length > MAX_TESTED_FAULTS;
  if (faults.length === 0 || (trials.stopReason && isTooCostly))
    return { script, runsWithoutFault };
  const events = trials.countEvents(script);
  if (2 * events > MAX_RUN_EVENTS) return { script, runsWithoutFault };
  for (const fault of faults) {
    const rest = removePieces(script, [fault]);
    const run = await trials.runForReport(extendScript(rest));
    if (run === 'impossible') {
      runsWithoutFault.push(undefined);
      continue;
    }
    if (run && trials.isSameFailure(run) && run.events <= 1.5 * events + EVENTS_PER_FAULT) {
      const accepted = trials.accept(rest, run);
      return testFaults(await reduce(accepted), trials, reduce);
    }
    // This run was too long to be conclusive, and the remaining ones would be too, so stop.
    if (!run || !isConclusive(run)) break;
    runsWithoutFault.push(run);
  }
  return { script, runsWithoutFault };
}
