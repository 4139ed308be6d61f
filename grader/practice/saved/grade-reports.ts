/** Builds the JSON report, whose field names are public (docs/formats.md), and saves reports. */
import fs from 'node:fs';
import path from 'node:path';
import { explainNotGraded } from '../../engine/parent/score/not-graded.ts';
import type { SourceError } from '../../util/source-error.ts';
import type { Grade } from '../../engine/parent/grade.ts';
import type { DependencySource } from '../../engine/parent/submission/base-names.ts';
import { readCourseVersion } from '../../course/course-release.ts';
import { parseReport } from './parse-report.ts';
import { prepareToOverwrite, readStored } from './stored-file.ts';
import { addToRecord, readRecord } from './record-file.ts';
import { GRADES_FOLDER } from '../../course/paths.ts';
import type { ShrunkRun } from '../../engine/protocol/messages.ts';
import { describeSubstitutions } from '../../engine/parent/score/describe-substitutions.ts';
import {
  sumScores,
  type DependencyContext,
  type FailureDetails,
  type GradedScenario,
} from '../../engine/parent/score/score.ts';
import { isPrint } from '../../engine/protocol/print-log.ts';
import { shownRun } from '../../engine/parent/score/shown-run.ts';
import type { Violation } from '../../kit/monitor.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import type { Proof } from '#harness';
import { findLineOfEvent } from '../../engine/parent/evidence/evidence.ts';
import { createSeed } from '../../engine/protocol/seeds.ts';
import type { Lab } from '../../kit/manifest.ts';

/** The JSON report. It must contain no user names, host names or absolute paths. */
export type GradeReport = {
  readonly version: 1;
  /** The course version that produced the report. See CHANGELOG.md for differences. */
  readonly course: string;
  /** The Node version that produced the report. See docs/language.md for what depends on it. */
  readonly node?: string;
  readonly lab: string;
  readonly score: number;
  readonly of: number; // The maximum score.
  readonly parts: readonly {
    readonly part: string;
    readonly title: string;
    readonly score: number;
    readonly of: number;
    readonly challenge: boolean;
  }[];
  readonly scenarios: readonly ReportScenario[];
  /** The `--base` option, which selects the code for the labs that this lab depends on. */
  readonly base?: DependencySource;
  /** Messages that explain which dependencies were replaced with the reference solution. */
  readonly substitutions?: readonly string[];
  readonly errors?: readonly string[];
  /** Grading was stopped by Ctrl-C or by hangs, so only the finished scenarios are included. */
  readonly stopped?: true;
  /** Why the score isn't a valid grade: points were lost through no fault of the submission. */
  readonly notGraded?: string;
  /** The time budget reduced the number of seeds. */
  readonly seedsCut?: true;
  readonly remarks?: readonly string[];
  /** The failures in the order to fix them. Only in reports saved in `.grades`. */
  readonly failures?: readonly FailedStep[];
  /** The steps that have a failing hidden scenario. Only in reports saved in `.grades`. */
  readonly hiddenFailures?: readonly string[];
  /**
   * The first `errors` with their source lines, or else the type errors. Only in reports saved in
   * `.grades`.
   */
  readonly sourceErrors?: readonly SourceError[];
};

/** A failed scenario, and the assignment step in which to fix it. */
export type FailedStep = {
  readonly scenario: string;
  readonly step: string;
  /** An earlier step whose work the scenario tests. */
  readonly earlierStep?: string;
};

/** The public fields of a row. A field that is listed here must stay, and be documented. */
const SCENARIO_FIELDS = [
  'id',
  'part',
  'steps',
  'title',
  'note',
  'points',
  'score',
  'verdict',
  'seeds',
  'digests',
  'events',
  'virtual',
  'wall',
  'costs',
  'warnings',
  'unclaimed',
  'base',
  'isEdited',
] as const;
const VIOLATION_FIELDS = ['rule', 'node', 'at', 'text', 'isCrashFree'] as const;

const pickFields = <T extends object, K extends keyof T>(from: T, fields: readonly K[]) =>
  Object.fromEntries(
    fields.filter((field) => from[field] !== undefined).map((field) => [field, from[field]]),
  ) as Pick<T, K>;

type ReportScenario = Pick<GradedScenario, (typeof SCENARIO_FIELDS)[number]> & {
  readonly failure?: ReportFailure;
};

/** One event in the evidence for a violation. `place` is the `file:line` that caused it. */
type ReportProof = Proof & { readonly place?: string };

/** A failure in a JSON report. It describes the same run that the terminal shows. */
type ReportFailure = Partial<Pick<Violation, (typeof VIOLATION_FIELDS)[number]>> &
  Pick<
    FailureDetails,
    'cases' | 'step' | 'replay' | 'homeReplay' | 'lastEvents' | 'interruptedBy' | 'onReference'
  > & {
    readonly below?: DependencyContext; // Set if the run used the student's code for earlier labs.
    readonly capsule?: string; // The path of the saved failure.
    /** `seed.digest` and `digest` both hold the hash of the original run, before shrinking. */
    readonly seed?: { readonly number: number; readonly text?: string; readonly digest?: string };
    readonly digest?: string;
    readonly proof?: readonly ReportProof[]; // The events that demonstrate the violation.
    readonly places?: readonly string[]; // Source locations, as `file:line`.
    /** A summary of the shrunk run, if there is one. */
    readonly story?: {
      readonly faults: ShrunkRun['faults'];
      readonly events: number;
      readonly minimal: boolean;
      /** Why shrinking stopped. Absent in reports from 1.1.0 and earlier. */
      readonly end?: ShrunkRun['end'];
    };
  };

function toReportFailure({ id, failure }: GradedScenario): ReportFailure | undefined {
  if (!failure) return undefined;
  const { seed, step, text, places, trace, replay, shrunkRun, savedPath, dependencies } = failure;
  const violation = shownRun(failure)?.violation;
  const addPlace = (citation: Proof): ReportProof => {
    const place = findLineOfEvent(failure.evidenceLines ?? [], citation);
    const shown = pickFields(citation, ['at', 'node', 'text']);
    return place ? { ...shown, place: `${place.file}:${place.line}` } : shown;
  };
  const digest = trace && { digest: trace.run.digest };
  // Include the text only for a default seed. Other seeds may contain an old report's secret salt.
  const seedText = seed && seed.text === createSeed(id, seed.number) && { text: seed.text };
  return {
    ...(seed && { seed: { number: seed.number, ...seedText, ...digest } }),
    ...digest,
    ...(failure.cases && { cases: failure.cases }),
    ...(replay !== undefined && { replay }),
    ...(failure.homeReplay !== undefined && { homeReplay: failure.homeReplay }),
    ...(text !== undefined && { text }),
    ...(violation && pickFields(violation, VIOLATION_FIELDS)),
    ...(violation && { proof: violation.proof.map(addPlace) }),
    ...(failure.lastEvents && { lastEvents: failure.lastEvents }),
    ...(step !== undefined && { step }),
    ...(dependencies && { below: dependencies }),
    ...(failure.onReference && { onReference: failure.onReference }),
    ...(failure.interruptedBy && { interruptedBy: failure.interruptedBy }),
    ...(places.length > 0 && { places: places.map(({ file, line }) => `${file}:${line}`) }),
    ...(savedPath !== undefined && { capsule: savedPath }),
    ...(shrunkRun && {
      story: {
        faults: shrunkRun.faults,
        events: shrunkRun.eventCount - shrunkRun.tail.filter(isPrint).length,
        minimal: shrunkRun.end === 'minimal',
        end: shrunkRun.end,
      },
    }),
  };
}

/** Creates a report with no points and an error, for grading that failed or hasn't finished. */
export const createErrorReport = (lab: Lab, maxScore: number, why: string): GradeReport => ({
  ...createReport({ lab, rows: [], parts: [], buildErrors: [why] }),
  of: maxScore,
});

export function createReport(grade: Grade): GradeReport {
  const { lab, parts, rows, buildErrors, seedsCut, base } = grade;
  const { remarks = [] } = grade;
  const substitutions = describeSubstitutions(grade);
  const stopped = grade.stopped ?? grade.unfinished !== undefined;
  const notGraded = explainNotGraded(stopped ? { ...grade, stopped } : grade);
  const { score, of } = sumScores(parts);
  return {
    version: 1,
    course: readCourseVersion(),
    node: process.versions.node,
    lab: lab.id,
    score,
    of,
    parts: parts.map((result) => ({
      part: result.part.id,
      title: result.part.title,
      score: result.score,
      of: result.of,
      challenge: result.part.challenge,
    })),
    scenarios: rows.map((row) => {
      const failure = toReportFailure(row);
      return { ...pickFields(row, SCENARIO_FIELDS), ...(failure && { failure }) };
    }),
    ...(base && { base }),
    ...(substitutions.length > 0 && { substitutions }),
    ...(buildErrors && { errors: buildErrors }),
    ...(stopped && { stopped }),
    ...(notGraded !== undefined && { notGraded }),
    ...(seedsCut && { seedsCut }),
    ...(remarks.length > 0 && { remarks }),
  };
}

export const writeAtomically = (file: string, value: unknown): void =>
  writeFileAtomic(file, `${JSON.stringify(value, undefined, 2)}\n`);

const reportFile = (lab: string): string => path.join(GRADES_FOLDER, `${lab}.json`);

/** An empty file that exists from a reset until the lab is next graded. */
const resetMark = (lab: string): string => path.join(GRADES_FOLDER, `${lab}.reset`);

/** Records that the lab's report is about code that has been replaced. Makes the lab current. */
export const markReportOutdated = (lab: Lab): void => writeFileAtomic(resetMark(lab.id), '');

export const isResetSinceGrading = (lab: Lab): boolean => fs.existsSync(resetMark(lab.id));

export const findChangeTime = (file: string): number =>
  fs.existsSync(file) ? fs.statSync(file).mtimeMs : 0;

/** When a lab was last graded or reset, or 0 if it never was. */
export const findActiveTime = ({ id }: Lab): number =>
  Math.max(findChangeTime(reportFile(id)), findChangeTime(resetMark(id)));

const readReport = (name: string, labs: readonly Lab[]): GradeReport | undefined =>
  readStored(reportFile(name), (text) => parseReport(text, labs)) as GradeReport | undefined;

function writeReport(name: string, report: GradeReport): void {
  if (prepareToOverwrite(reportFile(name), (text) => parseReport(text, [])))
    writeAtomically(reportFile(name), report);
}

/** One line per new best score of a lab (`lab1 67`) or a part (`lab1A 25`). */
const SCORES = 'scores.txt';

/** @param name a lab such as `lab1`, or a part such as `lab1A` */
export function readBestScore(name: string): number | undefined {
  const scores = readRecord(SCORES, /^lab\d+[A-Z]? \d+(\.\d+)?$/)
    .filter((line) => line.startsWith(`${name} `))
    .map((line) => Number(line.slice(name.length + 1)));
  return scores.length > 0 ? Math.max(...scores) : undefined;
}

/** Records the score if it's a new best. Returns the previous best, if any. */
export function saveBestScore(name: string, score: number): number | undefined {
  const previousBest = readBestScore(name);
  if (score > (previousBest ?? -1)) addToRecord(SCORES, [`${name} ${score}`]);
  return previousBest;
}

/** Saves the report. For a whole lab, also returns the previous best score. */
export function saveReport(report: GradeReport, isWholeLab: boolean): number | undefined {
  writeReport(report.lab, report);
  fs.rmSync(resetMark(report.lab), { force: true });
  return isWholeLab ? saveBestScore(report.lab, report.score) : undefined;
}

/** Saves the details of an internal error. Returns the file's path, if it could be written. */
export function saveGraderError(text: string): string | undefined {
  try {
    fs.mkdirSync(GRADES_FOLDER, { recursive: true });
    fs.writeFileSync(path.join(GRADES_FOLDER, 'grader-error.txt'), `${text}\n`);
    return '.grades/grader-error.txt';
  } catch {
    return undefined;
  }
}

/** Returns the lab that the student is working on: the one last graded or reset. */
export function findCurrentLab(labs: readonly Lab[]): Lab | undefined {
  const newest = labs.toSorted((a, b) => findActiveTime(b) - findActiveTime(a))[0];
  return newest && findActiveTime(newest) > 0 ? newest : undefined;
}

/** Makes a lab the current one by updating its report's modification time. */
export function setCurrentLab(lab: Lab): void {
  const now = new Date();
  fs.utimesSync(reportFile(lab.id), now, now);
}

/** A report on someone else's program is saved under this name, so it doesn't count as progress. */
const OTHER_PROGRAM = 'other-program';

export const saveOtherReport = (report: GradeReport): void => writeReport(OTHER_PROGRAM, report);

/** Returns the newest report for these labs, whichever program was graded. */
export function readNewestReport(labs: readonly Lab[]): GradeReport | undefined {
  const other = readReport(OTHER_PROGRAM, labs);
  const current = findCurrentLab(labs);
  if (!other || !labs.some(({ id }) => id === other.lab)) return current && readLastReport(current);
  const isNewer = !current || findChangeTime(reportFile(OTHER_PROGRAM)) >= findActiveTime(current);
  return isNewer ? other : readLastReport(current);
}

export const readSavedReport = (lab: Lab): GradeReport | undefined => readReport(lab.id, [lab]);

/** Like `readSavedReport`, but ignores a report about code that a reset has replaced. */
export const readLastReport = (lab: Lab): GradeReport | undefined =>
  isResetSinceGrading(lab) ? undefined : readSavedReport(lab);
