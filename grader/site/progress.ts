/** Reads the student's progress from `.grades/`. */
import { computeLabStatus } from '../engine/parent/score/lab-status.ts';
import { readClaimRecord } from '../practice/saved/claim-record.ts';
import { isInStudentCopy } from '../course/install/handout.ts';
import { findCurrentLab, readBestScore, readLastReport } from '../practice/saved/grade-reports.ts';
import { countLatestPoints, readScenarioRecord } from '../practice/saved/scenario-record.ts';
import {
  findOutdatedFailures,
  readPassHashes,
  findOutdatedParts,
} from '../practice/saved/pass-record.ts';
import { readStepRecord } from '../practice/saved/step-record.ts';
import type { CourseState } from '../formats/text/progress-lines.ts';
import { ASSIGNED_LABS, type Lab, type Part } from '../labs/index.ts';
import type { SitePage } from './course.ts';
import { listUnprovenParts } from '../practice/progress/pass-history.ts';

export type LabProgress = CourseState & {
  /** False for an elective that the student hasn't started or chosen to begin with. */
  readonly isTaken: boolean;
};

export type Progress = {
  readonly labs: readonly LabProgress[];
  /** The lab that was graded last. */
  readonly current?: LabProgress;
};

export const pointsOf = (lab: Lab): number =>
  lab.parts.reduce((sum, { points, challenge }) => sum + (challenge ? 0 : points), 0);

/**
 * Whether a page can be shown without a spoiler warning. A debrief is unlocked once the student has
 * full points on its lab.
 */
export const isUnlocked = ({ labs }: Progress, { kind, lab }: SitePage): boolean =>
  kind !== 'debrief' ||
  labs.some((one) => one.lab.id === lab?.id && (one.best ?? one.points) >= pointsOf(one.lab));

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export function readLabProgress(lab: Lab): LabProgress {
  const parts = lab.parts.filter(({ challenge }) => !challenge);
  const bestOf = ({ id }: Part): number => readBestScore(lab.id + id) ?? 0;
  // A student who grades one part at a time may have no score for the whole lab.
  const best = Math.max(sum(parts.map(bestOf)), readBestScore(lab.id) ?? 0);
  const { scenarios = [], errors } = readLastReport(lab) ?? {};
  // Fall back on the last report, because older releases saved only the last run's results.
  const last = errors ? [] : scenarios.filter(({ verdict }) => verdict !== 'broken');
  const latest = new Map([
    ...last.map((row) => [row.id, row] as const),
    ...readScenarioRecord(lab),
  ]);
  const counted = sum(parts.map((part) => countLatestPoints(part, latest, bestOf(part))));
  const points = latest.size === 0 ? best : counted;
  const record = readStepRecord(lab.id);
  const status = computeLabStatus({
    lab,
    rows: last,
    record,
    outdatedSteps: findOutdatedParts(lab, record).flatMap(({ steps }) => steps.map(({ id }) => id)),
    outdatedFailures: findOutdatedFailures(lab),
    unprovenParts: listUnprovenParts(lab, readPassHashes(lab)),
    verdicts: new Map([...latest].map(([id, { verdict }]) => [id, verdict])),
    claims: readClaimRecord(lab),
  });
  const isTaken = !lab.elective || status.startedParts.length > 0;
  return { lab, points, status, isTaken, ...(best > points && { best }) };
}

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
