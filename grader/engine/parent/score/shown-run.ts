import type { TraceEvent } from '#harness';
import type { Violation } from '../../../kit/monitor.ts';
import type { FailureDetails } from './score.ts';

export type ShownRun = {
  readonly violation: Violation | undefined;
  readonly digest: string;
  /** The run's last events. */
  readonly tail: readonly TraceEvent[];
  readonly eventCount: number;
  /** `tail` may lack some of the events before this time. */
  readonly completeFrom: number;
  /** The IDs of the messages that faults affected, which a timeline always shows. */
  readonly faultyMessages?: readonly number[] | undefined;
};

/** Returns the run that reports show: the shrunk run, or else the original (`trace`). */
export function shownRun({ violation, trace, shrunkRun }: FailureDetails): ShownRun | undefined {
  const shown = shrunkRun ?? trace;
  if (!shown) return undefined;
  const { run, tail, eventCount, completeFrom = 0 } = shown;
  return {
    // The trace's own copy of the violation isn't used, as its control characters aren't escaped.
    violation: shrunkRun ? run.violation : violation,
    digest: run.digest,
    tail,
    eventCount,
    completeFrom,
    faultyMessages: shrunkRun?.faultyMessages,
  };
}

/** A seed's cases describe its original run. Shrinking may have removed the faults they name. */
export function listShownCases({ cases = [], shrunkRun }: FailureDetails): readonly string[] {
  const isOriginal = !shrunkRun || ['put-off', 'not-possible'].includes(shrunkRun.end);
  return isOriginal ? cases : [];
}
