import type { TraceEvent } from '#harness';
import type { Recording } from '../engine/recording/recording.ts';

/** A rule that the runs are judged by, in the words of the lab. */
export type JudgingRule = {
  readonly id: string;
  readonly sentence: string;
  readonly question?: string;
  readonly withoutCrash?: { readonly question: string };
};

/** Where a run does something that another one does not. */
export type Parting = {
  /** The other run, by its name. */
  readonly from: string;
  /** The place of the first event that differs. */
  readonly event: number;
};

/** One run, with what is said of it. */
export type RecordedRun<Events = readonly TraceEvent[]> = {
  /** What tells it from the others of a page: "Shrunk run". */
  readonly name: string;
  readonly events: Events;
  /** How many events it had; of a longer run, a page has only the last. */
  readonly eventCount: number;
  readonly digest: string;
  /** It is there to be compared with the first run: another program in the same world. */
  readonly isComparison?: true;
  readonly partings?: readonly Parting[];
  /** The student's own code: a page that others get has none. */
  readonly recording?: Recording;
};

/** What a page shows: the runs of one scenario, the first of them first. */
export type RunDocument<Events = readonly TraceEvent[]> = {
  readonly lab: string;
  readonly scenario: string;
  /** The claim that the scenario makes. */
  readonly title: string;
  /** In the order of the lab: causes before effects. */
  readonly rules: readonly JudgingRule[];
  readonly runs: readonly RecordedRun<Events>[];
};

export const SHORTEST_RUN = 'Shrunk run';
export const WHOLE_RUN = 'Whole run';

/** A run as a host tells of it. */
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

/** Leaves out all else that a lab says of a rule. */
export const toJudgingRule = ({
  id,
  sentence,
  question,
  withoutCrash,
}: JudgingRule): JudgingRule => ({
  id,
  sentence,
  ...(withoutCrash && { withoutCrash: { question: withoutCrash.question } }),
  ...(question !== undefined && { question }),
});
