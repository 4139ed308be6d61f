/** Reads the student's progress from `.grades/`. */
import {
  computeLabStatus,
  findUnfinishedLab,
  type LabStatus,
} from '../engine/parent/score/lab-status.ts';
import { isInStudentCopy } from '../course/install/handout.ts';
import { computeHistoryStatus, countLatestPoints } from './progress/lab-history.ts';
import {
  findActiveTime,
  findCurrentLab,
  readBestScore,
  readLastReport,
  readSavedReport,
} from './saved/grade-reports.ts';
import { readLabHistory } from './saved/history-files.ts';
import { hashLabCode } from './saved/program-files.ts';
import { ASSIGNED_LABS, type Lab, type Part } from '../labs/index.ts';
import { studentEntry } from '../course/paths.ts';
import { isEditedPart } from '../engine/parent/submission/untouched-lab.ts';

/** A student's progress in one lab. */
export type CourseState = {
  readonly lab: Lab;
  /** The score, based on the latest result of each scenario. */
  readonly points: number;
  /** The best score so far, if it's higher than `points`. */
  readonly best?: number;
  readonly status: LabStatus;
  /** Whether the lab has the student's code but no results, as in a new clone. */
  readonly lacksResults?: boolean;
  /** The parts that were last graded before the lab's tests or points changed. */
  readonly partsWithOldTests?: readonly Part[];
};

export type LabProgress = CourseState & {
  /** False for an elective that the student hasn't started or chosen to begin with. */
  readonly isTaken: boolean;
  /** When `labs/` was last graded or reset, in milliseconds since 1970. It's 0 if it never was. */
  readonly time?: number;
  /** The rule or verdict with which each failing step failed. */
  readonly failing?: ReadonlyMap<string, string>;
};

export type Progress = {
  readonly labs: readonly LabProgress[];
  /** The lab that was graded last. */
  readonly current?: LabProgress;
};

export const pointsOf = (lab: Lab): number =>
  lab.parts.reduce((sum, { points, challenge }) => sum + (challenge ? 0 : points), 0);

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export function readLabProgress(lab: Lab): LabProgress {
  const parts = lab.parts.filter(({ challenge }) => !challenge);
  const bestOf = ({ id }: Part): number => readBestScore(lab.id + id) ?? 0;
  // A student who grades one part at a time may have no score for the whole lab.
  const best = Math.max(sum(parts.map(bestOf)), readBestScore(lab.id) ?? 0);
  const { scenarios = [], errors } = readLastReport(lab) ?? {};
  // Fall back on the last report, because older releases saved only the last run's results.
  const rows = errors ? [] : scenarios.filter(({ verdict }) => verdict !== 'broken');
  const history = readLabHistory(lab);
  const results = new Map([...rows.map((row) => [row.id, row] as const), ...history.results]);
  const counted = sum(parts.map((part) => countLatestPoints(part, results, bestOf(part))));
  const points = results.size === 0 ? best : counted;
  // Hashing takes a while, and most labs have no result that could be out of date.
  const codeHash = history.record.size + history.failing.size > 0 ? hashLabCode(lab) : '';
  const status = computeHistoryStatus(lab, { ...history, rows, results }, codeHash);
  const isTaken = !lab.elective || status.startedParts.length > 0;
  return {
    lab,
    points,
    status,
    isTaken,
    failing: history.failing,
    time: findActiveTime(lab),
    ...(best > points && { best }),
  };
}

/** Git ignores `.grades`, so a second computer gets the student's code without its results. */
export const lacksResults = ({ lab, points, status }: LabProgress): boolean =>
  points === 0 &&
  status.startedParts.length === 0 &&
  !readSavedReport(lab) &&
  lab.parts.some((part) => isEditedPart(lab, part, studentEntry(lab), { missing: [] }));

export const createEmptyProgress = (): Progress => ({
  labs: ASSIGNED_LABS.filter(isInStudentCopy).map((lab) => ({
    lab,
    points: 0,
    status: computeLabStatus({ lab }),
    isTaken: !lab.elective,
  })),
});

export function readProgress(): Progress {
  const labs = ASSIGNED_LABS.filter(isInStudentCopy).map(readLabProgress);
  // Until a student has started some lab, grading an untouched elective shows where they'll begin.
  const isNewcomer = labs.every(({ status }) => status.startedParts.length === 0);
  const last = findCurrentLab(
    labs.filter((one) => one.isTaken || isNewcomer).map((one) => one.lab),
  );
  const shown = labs.map((one) => (one.lab === last ? { ...one, isTaken: true } : one));
  const current = shown.find(({ lab }) => lab === last);
  return { labs: shown, ...(current && { current }) };
}

/** Chooses the lab to go on with after a complete one, but not an earlier lab that was skipped. */
export function findLabAfter({ id }: Lab): Lab | undefined {
  const labs = readProgress().labs.filter(({ isTaken }) => isTaken);
  const next = findUnfinishedLab(
    labs,
    labs.find(({ lab }) => lab.id === id),
  );
  if (!next || next.lab.id === id) return undefined;
  return next.lab.id > id || next.status.startedParts.length > 0 ? next.lab : undefined;
}
