/** The student's code that ran in one run, as plain data: a terminal and a page show the same. */
import type { Millis, NodeId } from '#harness';

/** One of the student's functions, with its source. */
export type CodeFunction = {
  readonly name: string;
  readonly file: string;
  /** The number of the first of its lines. */
  readonly first: number;
  readonly lines: readonly string[];
  /** The function in which it is written, by its index. */
  readonly outer?: number;
  /** It belongs to a lab below the graded one. */
  readonly isBelow?: true;
};

/** The source map of a bundle, with the files that the student has written. */
export type OwnSource = {
  readonly mappings: string | number[][][];
  /** In the order of the map's sources; null for a file that may not be shown. */
  readonly files: readonly (Pick<CodeFunction, 'file' | 'lines' | 'isBelow'> | null)[];
};

/** A line, in the function with this index. */
export type CodePlace = { readonly owner: number; readonly line: number };

export const SITE_KINDS = [
  'enter',
  'parameter',
  'statement',
  'condition',
  'value',
  'return',
  'wait',
  'resume',
] as const;

/** A location that notifies the recorder when it runs. */
export type ProbeSite = CodePlace & {
  readonly kind: (typeof SITE_KINDS)[number];
  /** What its values are called. Without a label, those of a `return` are not shown. */
  readonly label?: string;
  /** It is a statement that changes a variable, a collection or the disk. */
  readonly isChange?: true;
};

/** How often a site ran in one turn, and its first values. */
export type SiteVisit = {
  readonly site: number;
  readonly count: number;
  readonly values: readonly string[];
  /** For a condition: 1 if it was true, 2 if it was false, 3 if it was both. */
  readonly outcomes: number;
};

/** One number for a site with its outcomes. */
export const nameWay = ({ site, outcomes }: Pick<SiteVisit, 'site' | 'outcomes'>): number =>
  4 * site + outcomes;

/** A side effect of a turn. It may take place later, after a save has finished. */
export type Effect = {
  /** See `nameEvent`. */
  readonly event: string;
  readonly type: string;
  readonly at: Millis;
  /** "sent", "saved", "replied", … */
  readonly verb: string;
  readonly text: string;
  /** The student's lines that did it, innermost first. */
  readonly places: readonly CodePlace[];
};

/** Everything that one node's code did for one message, call, timer or start. */
export type Turn = {
  readonly node: NodeId;
  readonly at: Millis;
  /** A timer has no event. */
  readonly cause?: { readonly event: string; readonly text: string; readonly isRestart?: true };
  /** By their indexes: the turn that has sent its message, and those whose `await` it ends. */
  readonly sender?: number;
  readonly resumes?: readonly number[];
  /** In the order in which they first ran. */
  readonly visits: readonly SiteVisit[];
  readonly effects: readonly Effect[];
};

/** An `await` that a node has reached since its last restart. */
export type Wait = {
  readonly node: NodeId;
  readonly site: number;
  /** How many tasks still wait there. */
  readonly open: number;
  /** When the oldest of them started waiting; if there is none, when the last one resumed. */
  readonly at: Millis;
};

/** Calls from one line that failed in the same way. `at` and `text` describe the last one. */
export type FailedCall = {
  readonly method: string;
  /** `late`: the reply arrived after the timeout. `unanswered`: Lab 1's request got no reply. */
  readonly outcome: 'refused' | 'timed-out' | 'late' | 'unanswered';
  /** The lab's label for the refusal, or the `DropReason` of a lost message, or empty. */
  readonly reason: string;
  readonly node: NodeId;
  readonly to: NodeId;
  readonly count: number;
  readonly at: Millis;
  readonly text: string;
  readonly place?: { readonly file: string; readonly line: number; readonly name: string };
};

export type RunCode = {
  readonly functions: readonly CodeFunction[];
  readonly sites: readonly ProbeSite[];
  /** In order. Only turns in which a line of the student's ran. */
  readonly turns: readonly Turn[];
  /** Only recorded if the run is stuck. */
  readonly failedCalls?: readonly FailedCall[];
  /** In a long run, most turns before this time were discarded. */
  readonly completeFrom: Millis;
  readonly waits: readonly Wait[];
  /** The rule that the run breaks is about something that did not happen in time. */
  readonly isStuck: boolean;
  /** The rule blames a server that runs none of the student's code. */
  readonly blamesGivenCode?: boolean;
};

/** Why a run has no code to show. */
export type NoCode = 'not-own' | 'too-large' | 'too-long' | 'differs' | 'broken';
