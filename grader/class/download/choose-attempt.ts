/** Decides which of a student's attempts (uploads) counts toward their grade for a lab. */
import path from 'node:path';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../../labs/index.ts';
import { digestProgram, isOnlyInLedger } from './merge-attempts.ts';
import { toInstant, type Moment } from '../../uploads/download/parse-time.ts';
import type { Attempt } from './attempt.ts';
import { quote } from '../../uploads/submission/items.ts';

export type AttemptChoice = {
  /** Undefined if no attempt contains the lab, or if the instructor has to decide. */
  readonly counting?: Attempt;
  readonly reviewReason?: string;
  readonly superseded: readonly Attempt[];
  /** Warnings that the student may have meant a different attempt to count. */
  readonly warnings: readonly string[];
};

/** Formats an attempt for a message. Prefers its path, which distinguishes `ada` from `ada.zip`. */
export const showAttempt = ({ name, paths }: Attempt): string =>
  quote(paths.length === 1 ? (paths[0] ?? name) : name);

/** Like `showAttempt`, but includes the download's name, to distinguish attempts across runs. */
function showSource(attempt: Attempt, lab: Lab): string {
  const { downloadPath: source = '' } = attempt.history?.entries[lab.id] ?? {};
  const [first = attempt.name] = attempt.paths;
  return quote(path.posix.join(path.posix.basename(source), first));
}

export type OrderEvidence = {
  readonly lab: Lab;
  readonly findMoment: (attempt: Attempt) => Moment | undefined;
  /** Whether the decisions file refers to this specific upload by its file name. */
  readonly isChosen: (attempt: Attempt) => boolean;
};

/**
 * Orders names that differ only in their numbers, such as `ada_9` and `ada_10`. The result may
 * disagree with the files' modification times.
 * @returns 0 if the names also differ in other ways. Returns NaN if several numbers differ, unless
 *   the name contains a year-first date.
 */
function compareNames(a: Attempt, b: Attempt): number {
  const [one = [], other = []] = [a, b].map(({ name }) => name.split(/(\d+)/));
  const differing = [...one.keys()].filter((i) => one[i] !== other[i]);
  const [first] = differing;
  if (first === undefined || one.length !== other.length || differing.some((i) => i % 2 === 0))
    return 0;
  const isOrdered = differing.length === 1 || /(?<!\d)20\d\d\D?\d\d\D?\d\d/.test(a.name);
  return isOrdered ? Math.sign(Number(one[first]) - Number(other[first])) : NaN;
}

/** Returns the sign that all nonzero comparison results share, or 0 if they disagree. */
function findCommonSign(...signs: readonly number[]): number {
  const [first = 0, other] = new Set(signs.filter((one) => one !== 0).map(Math.sign));
  return other === undefined ? first || 0 : 0;
}

/** Compares by what is certain: a recorded replacement, the platform's order, or the timestamps. */
function compareByRecords(a: Attempt, b: Attempt, { lab, findMoment }: OrderEvidence): number {
  const isReplaced = ({ history }: Attempt): boolean =>
    history?.entries[lab.id]?.replacedIn !== undefined;
  const byReplacement = Number(isReplaced(b)) - Number(isReplaced(a));

  const isSamePlatform = a.sender.platform === b.sender.platform;
  const byPlatform = isSamePlatform ? (a.order ?? NaN) - (b.order ?? NaN) : 0;

  const timeA = findMoment(a);
  const timeB = findMoment(b);
  const hasSameClock =
    timeA && timeB && (timeA.offset === undefined) === (timeB.offset === undefined);
  const byTime = hasSameClock ? toInstant(timeA) - toInstant(timeB) : 0;
  return byReplacement || byPlatform || byTime;
}

/** Positive if `a` is later than `b`, negative if it is earlier, and 0 if the order is unknown. */
function compareAttempts(a: Attempt, b: Attempt, evidence: OrderEvidence): number {
  const certain = compareByRecords(a, b, evidence);
  if (certain) return certain;

  const { lab, isChosen } = evidence;
  const byDecision = Number(isChosen(a)) - Number(isChosen(b));
  const isSamePlatform = a.sender.platform === b.sender.platform;
  const isPlain = isSamePlatform && !a.sender.platform;
  const entryA = a.history?.entries[lab.id];
  const entryB = b.history?.entries[lab.id];
  if (!entryA || !entryB || entryA.lastRun === entryB.lastRun) {
    const byFile = a.modified - b.modified;
    if (!isPlain || !byFile) return byDecision;
    return findCommonSign(byFile, compareNames(a, b)) || byDecision;
  }

  // An attempt that first appeared in a later run is newer, unless file times or names disagree.
  const byRun = entryA.firstRun - entryB.firstRun;
  if (entryA.lastRun === 0 || entryB.lastRun === 0) return byRun;
  if (isPlain) {
    const byFile = entryA.modified - entryB.modified;
    return findCommonSign(byRun, byFile, compareNames(a, b)) || byDecision;
  }

  // Run order is unreliable if the later attempt came from a platform and the earlier one came from
  // elsewhere. For example, an emailed fix may be graded before an older platform download.
  const later = byRun > 0 ? a : b;
  if (!isSamePlatform && later.sender.platform) return byDecision;
  return byRun || byDecision;
}

function listWarnings(counting: Attempt, earlier: readonly Attempt[], lab: Lab): string[] {
  const own = counting.parsed.labs[lab.id];
  const differing = earlier.filter(
    (one) =>
      digestProgram(one, lab) !== digestProgram(counting, lab) &&
      (!isOnlyInLedger(one) || one.history?.entries[lab.id]?.replacedIn === undefined),
  );
  const [first] = differing;
  if (!first || !own?.files) return [];
  const counts = `${showAttempt(counting)} counts for ${lab.id}`;
  const present = differing.find((one) => !isOnlyInLedger(one));
  if (isOnlyInLedger(counting) && present)
    return [
      `${showSource(counting, lab)} from an earlier run counts for ${lab.id}, because it is ` +
        `newer than ${showSource(present, lab)}.`,
    ];
  if (!counting.sender.platform && isOnlyInLedger(first) && !isOnlyInLedger(counting))
    return [`${counts}, replacing ${showSource(first, lab)} from an earlier run.`];
  if (!counting.sender.platform)
    return [`${counts}, only because its file is newer than ${showAttempt(first)}.`];
  if (first.sender.key !== counting.sender.key)
    return [`${counts}, because it is newer than ${showAttempt(first)}.`];
  const before = differing.flatMap(({ parsed }) => parsed.labs[lab.id] ?? []);
  const lost = listLabFiles(lab).written.filter(
    (name) => own.files?.[name] === undefined && before.some(({ files }) => files?.[name]),
  );
  return lost.length > 0 ? [`${counts}, but only an earlier attempt has ${lost.join(', ')}.`] : [];
}

export function chooseAttempt(
  attempts: readonly Attempt[],
  evidence: OrderEvidence,
): AttemptChoice {
  const { lab } = evidence;
  const withLab = attempts.filter(({ parsed }) => parsed.labs[lab.id]);
  if (withLab.length === 0) return { superseded: [], warnings: [] };
  const latest = withLab.reduce((best, one) =>
    compareAttempts(one, best, evidence) > 0 ? one : best,
  );
  const digest = digestProgram(latest, lab);
  const rival = withLab.find(
    (one) =>
      one !== latest &&
      compareAttempts(latest, one, evidence) <= 0 &&
      digestProgram(one, lab) !== digest,
  );
  if (!rival) {
    const superseded = withLab
      .filter((one) => one !== latest)
      .toSorted((a, b) => compareAttempts(b, a, evidence));
    return { counting: latest, superseded, warnings: listWarnings(latest, superseded, lab) };
  }
  const show = (one: Attempt): string =>
    isOnlyInLedger(latest) || isOnlyInLedger(rival) ? showSource(one, lab) : showAttempt(one);
  const reviewReason =
    `${show(latest)} and ${show(rival)} contain different code, and it's unclear ` +
    'which was submitted last.';
  return { reviewReason, superseded: [], warnings: [] };
}
