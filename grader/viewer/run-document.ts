import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import type { Recording } from '../engine/protocol/recording.ts';

/** The parts of a rule's description that the viewer shows. */
export type RuleSummary = {
  readonly id: string;
  readonly sentence: string;
  readonly question?: string;
  readonly withoutCrash?: { readonly question: string };
};

/** The point where a run diverges from another. */
export type Parting = {
  /** The name of the other run. */
  readonly from: string;
  /** The index of the first event that differs. */
  readonly event: number;
  /** The request that the other run sends at that point, if it sends one. */
  readonly instead?: string | undefined;
};

/** Identifies a handler's execution. `event` describes its cause, and is undefined for a timer. */
export type QuotedEvent = {
  readonly node: NodeId;
  readonly at: Millis;
  readonly event: string | undefined;
};

/** A run's events and metadata. */
export type RecordedRun<Events = readonly TraceEvent[]> = {
  /** Identifies the run within its page, for example "Shrunk run". */
  readonly name: string;
  readonly events: Events;
  /** The total number of events. If the run was truncated, `events` has fewer. */
  readonly eventCount: number;
  /** In a truncated run, no event after this time is missing. */
  readonly completeFrom?: Millis;
  /** Set if `events` is only a part of a run whose length is unknown. */
  readonly isExcerpt?: true;
  /** Set if the run was stopped on request, before it had a verdict. */
  readonly isStopped?: true;
  readonly digest: string;
  /** Set if this run replays the first run's conditions with a different program. */
  readonly isComparison?: true;
  readonly partings?: readonly Parting[];
  /** A recording of the student's code. Omitted from pages meant for other people. */
  readonly recording?: Recording;
  /** The events whose code the report of this run quotes, starting with the most relevant. */
  readonly quoted?: readonly QuotedEvent[];
};

/** A page's data: the runs of one scenario. The first run is shown initially. */
export type RunDocument<Events = readonly TraceEvent[]> = {
  readonly lab: string;
  readonly scenario: string;
  /** The scenario's title, which states the property that it tests. */
  readonly title: string;
  /** The rules in the order that the lab defines them: root causes before their symptoms. */
  readonly rules: readonly RuleSummary[];
  readonly runs: readonly RecordedRun<Events>[];
};

export const SHORTEST_RUN = 'Shrunk run';
export const WHOLE_RUN = 'Whole run';
export const REFERENCE_RUN = 'Reference';

/** Whether a run has all of its events. Otherwise, no state can be derived from them. */
export const isWhole = ({ events, eventCount, isExcerpt }: RecordedRun): boolean =>
  !isExcerpt && events.length >= eventCount;

const ONE_MICROSECOND: Millis = 0.001;

/** Returns the first time from which a run has all of its events. */
export const findCompleteFrom = (run: RecordedRun): Millis =>
  isWhole(run) ? 0 : (run.completeFrom ?? Infinity) + ONE_MICROSECOND / 2;

/** The fields that we need from a host's result. */
type TracedRun = {
  readonly tail: readonly TraceEvent[];
  readonly eventCount: number;
  readonly completeFrom?: Millis;
  readonly run: {
    readonly digest: string;
    readonly violation?: Omit<EventOf<'violation'>, 'type'> | undefined;
    readonly isCut?: boolean | undefined;
  };
};

export function toRecordedRun(
  name: string,
  { tail, eventCount, completeFrom, run: { digest, violation, isCut } }: TracedRun,
  recording?: Recording,
  quoted?: readonly QuotedEvent[],
): RecordedRun {
  // A run that is too long to trace has only a sample of its events.
  const lacksViolation = violation && !tail.some(({ type }) => type === 'violation');
  return {
    name,
    events: lacksViolation ? [...tail, { ...violation, type: 'violation' }] : tail,
    eventCount,
    digest,
    ...(completeFrom !== undefined && !lacksViolation && { completeFrom }),
    ...(isCut && { isStopped: true }),
    ...(recording && { recording }),
    ...(recording && quoted && { quoted }),
  };
}

/** Copies only the fields that the viewer needs. */
export const toRuleSummary = ({
  id,
  sentence,
  question,
  withoutCrash,
}: RuleSummary): RuleSummary => ({
  id,
  sentence,
  ...(withoutCrash && { withoutCrash: { question: withoutCrash.question } }),
  ...(question !== undefined && { question }),
});
