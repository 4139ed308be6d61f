import type { TraceEvent } from '#harness';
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
};

/** A run's events and metadata. */
export type RecordedRun<Events = readonly TraceEvent[]> = {
  /** Identifies the run within its page, for example "Shrunk run". */
  readonly name: string;
  readonly events: Events;
  /** The total number of events. If the run was truncated, `events` has only the last ones. */
  readonly eventCount: number;
  readonly digest: string;
  /** Set if this run replays the first run's conditions with a different program. */
  readonly isComparison?: true;
  readonly partings?: readonly Parting[];
  /** A recording of the student's code. Omitted from pages meant for other people. */
  readonly recording?: Recording;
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

/** The fields that we need from a host's result. */
type TracedRun = {
  readonly tail: readonly TraceEvent[];
  readonly eventCount: number;
  readonly run: { readonly digest: string };
};

export const toRecordedRun = (
  name: string,
  { tail, eventCount, run }: TracedRun,
  recording?: Recording,
): RecordedRun => ({
  name,
  events: tail,
  eventCount,
  digest: run.digest,
  ...(recording && { recording }),
});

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
