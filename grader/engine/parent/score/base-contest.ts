/**
 * Decides which base (the code for the earlier labs) gives a part its best score, and which
 * scenarios must still run to prove it. This file runs nothing.
 */
import type { Program } from '../submission/submission.ts';
import type { SuiteEntry } from '../scenarios/choose-scenarios.ts';
import { isPassed } from './part-state.ts';
import type { GradedScenario } from './score.ts';

/** A part's results so far on one base. */
export type Attempt = {
  readonly program: Program;
  readonly rows: Map<string, GradedScenario>;
  /** An attempt pauses at its first failure, in case another base does better, but only once. */
  hasPaused: boolean;
};

export type Contest = {
  /** The part's scenarios that are being graded. */
  readonly entries: readonly SuiteEntry[];
  /** Those with more of the student's code come first, and win ties. */
  readonly attempts: [own: Attempt, ...fallbacks: Attempt[]];
};

export const createAttempt = (program: Program): Attempt => ({
  program,
  rows: new Map(),
  hasPaused: false,
});

/** Lists an attempt's rows in course order. */
export const listRows = ({ entries }: Contest, { rows }: Attempt): GradedScenario[] =>
  entries.flatMap(({ id }) => rows.get(id) ?? []);

/** Rounds the sum, so that fractional points can't break a tie. */
const sumPoints = (rows: readonly GradedScenario[]): number =>
  Math.round(1e6 * rows.reduce((sum, { points }) => sum + points, 0));

const isBroken = ({ verdict }: GradedScenario): boolean => verdict === 'broken';
const filterRows = ({ rows }: Attempt, isWanted: (row: GradedScenario) => boolean) =>
  [...rows.values()].filter(isWanted);

/** A grader error loses no points, because the program might have passed. */
const countLostPoints = (attempt: Attempt): number =>
  sumPoints(filterRows(attempt, (row) => !isPassed(row) && !isBroken(row)));

/**
 * Returns the attempt that could still score the most. Once it has run every scenario, no other
 * attempt can beat it, however few scenarios they have run.
 */
export function findLeader({ attempts }: Contest): Attempt {
  const [leader = attempts[0]] = attempts.toSorted(
    (a, b) =>
      countLostPoints(a) - countLostPoints(b) ||
      filterRows(a, isBroken).length - filterRows(b, isBroken).length,
  );
  return leader;
}

export const isDecided = (contest: Contest): boolean =>
  findLeader(contest).rows.size === contest.entries.length;

/** Lists the scenarios that the leader runs next. Those that failed elsewhere may rule it out. */
export function listNextEntries(contest: Contest): SuiteEntry[] {
  const leader = findLeader(contest);
  const remaining = contest.entries.filter(({ id }) => !leader.rows.has(id));
  const suspects = remaining.filter(({ id }) =>
    contest.attempts.some(({ rows }) => rows.has(id) && rows.get(id)?.verdict !== 'pass'),
  );
  return suspects.length > 0 ? suspects : remaining;
}

/**
 * Returns the part's rows. If grading stopped before the contest was decided, they are the best
 * so far, and at least one is missing, so that the score doesn't look final.
 */
export function listFinalRows(contest: Contest): GradedScenario[] {
  const leader = findLeader(contest);
  if (isDecided(contest)) return listRows(contest, leader);

  const countEarned = (attempt: Attempt): number => sumPoints(filterRows(attempt, isPassed));
  const [best = leader] = contest.attempts.toSorted((a, b) => countEarned(b) - countEarned(a));
  const rows = listRows(contest, best);
  if (rows.length < contest.entries.length) return rows;
  return rows.filter((row) => isPassed(row) || leader.rows.get(row.id)?.score === 0);
}

/** Lists the scenarios that pass on the leading fallback, and their rows on the student's code. */
export function listRescuedEntries(
  contest: Contest,
): { readonly entry: SuiteEntry; readonly ownRow: GradedScenario | undefined }[] {
  const [own] = contest.attempts;
  const leader = findLeader(contest);
  return contest.entries
    .filter(({ id }) => leader.rows.get(id)?.verdict === 'pass')
    .filter(({ id }) => own.rows.get(id)?.verdict !== 'pass')
    .map((entry) => ({ entry, ownRow: own.rows.get(entry.id) }));
}
