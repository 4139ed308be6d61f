/**
 * Decides which attempt each "handed in" row of the decisions file describes. A resubmission often
 * has the same file name, so a row is tied to one version of the code when it is first applied, and
 * never passes to another. A row that could mean two versions isn't applied.
 */
import path from 'node:path';
import type { Lab } from '../../labs/index.ts';
import { isBefore } from '../download/lateness.ts';
import { digestProgram, isOnlyInLedger, nameVersion } from '../download/merge-attempts.ts';
import { parseMoment, toInstant, type Moment } from '../../uploads/download/parse-time.ts';
import type { Attempt } from '../download/attempt.ts';
import { listNames, type Owner } from '../people/find-owners.ts';
import type { Override } from '../people/overrides.ts';
import type { Cells } from '../tables/cells.ts';
import { appliesTo, findOverrideTime } from './find-overrides.ts';
import type { GradingSession } from './grading-session.ts';

type TimeInputs = Pick<GradingSession, 'columns' | 'overrides' | 'records' | 'findLatePolicy'>;

type TimedRow = {
  readonly row: Override;
  readonly instant: number;
  /** Identifies the row in the student's `datedVersions`. */
  readonly key: string;
  readonly isLate: boolean;
  /** The attempts that the row names, and for which the platform gives no time. */
  readonly attempts: readonly Attempt[];
};

const isAssumedOnTime = ({ history }: Attempt, lab: Lab): boolean =>
  history?.entries[lab.id]?.isAssumedOnTime === true;

const needsTime = ({ parsed, isLate, moment, history }: Attempt, lab: Lab): boolean =>
  parsed.labs[lab.id] !== undefined &&
  isLate !== false &&
  !(moment ?? parseMoment(history?.entries[lab.id]?.rosterTimes?.time ?? ''));

function listTimedRows(inputs: TimeInputs, owner: Owner, lab: Lab): TimedRow[] {
  return (inputs.overrides.get(owner.studentKey) ?? []).flatMap((row) => {
    const { handedIn, submission, students } = row;
    const column = inputs.columns.find((one) => one.lab === lab.id && appliesTo(row, one));
    if (!handedIn || !column) return [];
    const name = submission === students ? '' : submission;
    const attempts = owner.attempts.filter(
      (attempt) => needsTime(attempt, lab) && (name === '' || listNames(attempt).includes(name)),
    );
    const { due } = inputs.findLatePolicy(owner, column);
    const instant = toInstant(handedIn);
    const key = JSON.stringify([lab.id, row.lab, name, instant]);
    return { row, instant, key, attempts, isLate: due !== undefined && isBefore(due, handedIn) };
  });
}

/** An attempt that already counts as on time is described only if there is no other. */
function preferUnsettled(attempts: readonly Attempt[], lab: Lab): readonly Attempt[] {
  const unsettled = attempts.filter((attempt) => !isAssumedOnTime(attempt, lab));
  return unsettled.length > 0 ? unsettled : attempts;
}

/** Lists the attempts that a new row could describe, one for each version of the code. */
function listCandidates(
  timed: TimedRow,
  rows: readonly TimedRow[],
  versions: Cells,
  lab: Lab,
): Attempt[] {
  const others = rows.filter(({ instant }) => instant !== timed.instant);
  const taken = new Set(others.map(({ key }) => versions[key]));
  const free = timed.attempts.filter((attempt) => !taken.has(digestProgram(attempt, lab)));
  const isOnlyLateRow = timed.isLate && !others.some(({ key, isLate }) => isLate && !versions[key]);
  const candidates = isOnlyLateRow ? preferUnsettled(free, lab) : free;
  return [...new Map(candidates.map((one) => [digestProgram(one, lab), one])).values()];
}

/** Whether a row would make late an attempt that counts as on time, without naming its version. */
const overturnsOnTime = ({ row, isLate }: TimedRow, attempt: Attempt, lab: Lab): boolean =>
  isLate &&
  isAssumedOnTime(attempt, lab) &&
  row.submission !== nameVersion(attempt, digestProgram(attempt, lab));

/** Whether a time could be for a second copy of this code, or for a download still to be graded. */
const couldMeanOther = (attempt: Attempt, lab: Lab): boolean =>
  isOnlyInLedger(attempt) || attempt.history?.entries[lab.id]?.isResent === true;

function showVersion(attempt: Attempt, lab: Lab): string {
  const { downloadPath = '', replacedIn } = attempt.history?.entries[lab.id] ?? {};
  const name = nameVersion(attempt, digestProgram(attempt, lab));
  const download = path.posix.basename(downloadPath) || 'an earlier download';
  return `${name} (${replacedIn ? 'formerly in' : 'in'} ${download})`;
}

function explainOpenRow(label: string, candidates: readonly Attempt[], lab: Lab): string {
  const names = candidates.map((attempt) => showVersion(attempt, lab)).join(' or ');
  if (candidates.length > 1)
    return `it could mean several attempts by ${label}. Under "submission", enter ${names}.`;
  const doubt =
    candidates.length === 0
      ? `each attempt by ${label} already has its time from a different row.`
      : `${label} has an attempt that counts as on time. If it was late, enter ${names} under ` +
        '"submission".';
  return `${doubt} If the row is for new code, grade its download. Otherwise, delete the row.`;
}

/** Ties a student's new rows to their versions, and returns the questions about them. */
function assignRows(rows: readonly TimedRow[], versions: Cells, label: string, lab: Lab): string[] {
  const open = rows
    .filter(({ key, attempts }) => !versions[key] && attempts.length > 0)
    .map((timed) => ({ timed, candidates: listCandidates(timed, rows, versions, lab) }));
  for (const { timed, candidates } of open) {
    const [attempt, other] = candidates;
    if (!attempt || other) continue;
    const isOverturned = overturnsOnTime(timed, attempt, lab);
    if (isOverturned && couldMeanOther(attempt, lab)) continue;
    versions[timed.key] = digestProgram(attempt, lab);
    const question =
      `? ${timed.row.location} makes ${showVersion(attempt, lab)} late, which counted as on ` +
      'time. If the row is for new code, undo this run, and grade that download first.';
    // A row that has taken one version may leave only one for a different row.
    return [...(isOverturned ? [question] : []), ...assignRows(rows, versions, label, lab)];
  }
  return open.map(
    ({ timed, candidates }) =>
      `? ${timed.row.location} wasn't applied: ${explainOpenRow(label, candidates, lab)}`,
  );
}

/** Explains why a row gives no time to a newer version, although it has the same name. */
function describeKeptRows(rows: readonly TimedRow[], versions: Cells, lab: Lab): string[] {
  const dated = new Set(rows.map(({ key }) => versions[key]));
  const lacksTime = (attempt: Attempt): boolean =>
    !isOnlyInLedger(attempt) &&
    !isAssumedOnTime(attempt, lab) &&
    !dated.has(digestProgram(attempt, lab));
  return rows.flatMap(({ row, key, attempts }) => {
    const newer = attempts.find(lacksTime);
    return newer && versions[key]
      ? `! ${row.location} is the time of earlier code. If it is meant for ` +
          `${showVersion(newer, lab)}, enter that name under "submission".`
      : [];
  });
}

/** Call once per run, before `createTimeFinder`. It saves its choices in the students' records. */
export function assignTimes(
  inputs: TimeInputs,
  owners: readonly Owner[],
  labs: readonly Lab[],
): { questions: string[]; remarks: string[] } {
  const questions: string[] = [];
  const remarks: string[] = [];
  for (const owner of owners)
    for (const lab of labs) {
      const record = inputs.records.get(owner.studentKey);
      const rows = listTimedRows(inputs, owner, lab);
      if (!record || rows.length === 0) continue;
      record.datedVersions ??= {};
      questions.push(...assignRows(rows, record.datedVersions, owner.label, lab));
      remarks.push(...describeKeptRows(rows, record.datedVersions, lab));
    }
  return { questions, remarks };
}

/** Returns a function that finds the time that the instructor entered for a student's attempt. */
export function createTimeFinder(
  inputs: TimeInputs,
  owner: Owner,
  lab: Lab,
): (attempt: Attempt) => Moment | undefined {
  const versions = inputs.records.get(owner.studentKey)?.datedVersions ?? {};
  const rows = listTimedRows(inputs, owner, lab);
  const columns = inputs.columns.filter((column) => column.lab === lab.id);
  return (attempt) => {
    const own = rows.filter(({ key }) => versions[key] === digestProgram(attempt, lab));
    const copies = owner.attempts.filter(
      (other) => digestProgram(other, lab) === digestProgram(attempt, lab),
    );
    // The name that tied a row, such as `late/ada.zip`, changes when the download is moved.
    const applicable = own.filter(({ attempts }) => {
      const named = copies.filter((copy) => attempts.includes(copy));
      return preferUnsettled(named.length > 0 ? named : copies, lab).includes(attempt);
    });
    return findOverrideTime(
      applicable.map(({ row }) => row),
      columns,
      'handedIn',
    );
  };
}
