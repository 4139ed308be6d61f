import type { TraceEvent } from '#harness';
import type { Violation } from '../../kit/monitor.ts';
import type { FailureDetails } from '../grading/score.ts';

/** A failing run, as a person looks at it. */
export type ShownRun = {
  readonly violation: Violation | undefined;
  readonly digest: string;
  /** Its last events. */
  readonly tail: readonly TraceEvent[];
  readonly eventCount: number;
  /** See `ReplayResult`. */
  readonly faultyMessages?: readonly number[] | undefined;
};

/**
 * The one run of a failure that terminal, JSON and saved file show: the shortest one that breaks
 * the rule, or else the one that was found.
 */
export function shownRun({ violation, trace, story }: FailureDetails): ShownRun | undefined {
  const shown = story ?? trace;
  if (!shown) return undefined;
  const { run, tail, eventCount } = shown;
  return {
    // That of the run that was found has been escaped; its trace has not.
    violation: story ? run.violation : violation,
    digest: run.digest,
    tail,
    eventCount,
    faultyMessages: story?.faultyMessages,
  };
}
