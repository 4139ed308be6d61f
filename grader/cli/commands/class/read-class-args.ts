import fs from 'node:fs';
import path from 'node:path';
import { formatCommand } from '../../../course/format-command.ts';
import { parseSum, targetNames } from '../../args/targets.ts';
import {
  assertScenarioIsGraded,
  describeUnknownScenario,
  findScenario,
} from '../../args/typed-scenario.ts';
import { resolveTypedPath } from '../../args/typed-path.ts';
import { UsageError } from '../../../util/usage-error.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { LABS, type Lab } from '../../../labs/index.ts';
import { isPenalty } from '../../../class/download/lateness.ts';
import type { LatePolicy, Ledger } from '../../../class/ledger/ledger.ts';
import { chooseScenarios } from '../../../engine/parent/scenarios/choose-scenarios.ts';
import type { CustomSuite } from '../../../suites/load-suite.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { parseDeadline } from '../../../uploads/download/parse-time.ts';
import type { GradeSettings } from '../../../class/job/grade-job.ts';
import { Journal } from '../../../class/grading/journal.ts';
import { createRowFinder } from '../../../class/people/match-students.ts';
import { Decisions } from '../../../class/people/decisions.ts';
import { readDownload, type Download } from '../../../uploads/download/read-download.ts';
import type { Roster } from '../../../class/tables/roster.ts';
import { stripArchiveExtension } from '../../../uploads/submission/archives.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { nameClassFiles, type ClassFiles } from '../../../class/tables/class-files.ts';
import type { Flags } from '../../declarations/index.ts';

export type ClassSources = {
  readonly roster?: Roster | undefined;
  readonly decisions?: Decisions;
  /** The command's other input and output files, which may be inside the submissions folder. */
  readonly ownFiles?: readonly string[];
  /** Skips electives that no student has started. Set when the command names no labs. */
  readonly skipsElectives?: boolean;
};

/** Resolves the path of the submissions folder or archive. @throws UsageError */
export function findDownload(typed: string | undefined): string {
  if (typed === undefined)
    throw new UsageError(
      `Specify the submissions folder: ${formatCommand('class', 'SUBMISSIONS/')}`,
    );
  const file = resolveTypedPath(typed);
  if (!fs.existsSync(file)) throw new UsageError(`There is no folder or archive ${typed}.`);
  if (fs.statSync(file).isDirectory() || stripArchiveExtension(file) !== file) return file;
  throw new UsageError(`${typed} is not a folder, zip or tar.gz of submissions.`);
}

/** Reads a download, and determines which labs get a column. @throws UsageError */
export async function readClass(
  download: string,
  targets: readonly GradeTarget[],
  sources: ClassSources & { readonly usesReferenceBase?: boolean } = {},
): Promise<{ found: Download; labsToGrade: Lab[] }> {
  const { roster, decisions = new Decisions(''), ownFiles = [], skipsElectives } = sources;
  const labsToGrade = [...new Set(targets.map(({ lab }) => lab))];
  const found = await readDownload(download, {
    labsToGrade,
    usesReferenceBase: sources.usesReferenceBase ?? false,
    findRow: roster && createRowFinder(roster),
    isIgnored: (name) => decisions.isIgnored(name),
    ownFiles: ownFiles.filter((file) => fs.existsSync(file)).map((file) => fs.realpathSync(file)),
  });
  const isBegun = ({ id }: Lab): boolean =>
    found.attempts.some(({ parsed }) => parsed.labs[id]?.isUntouched === false);
  const taken = labsToGrade.filter((lab) => !skipsElectives || !lab.elective || isBegun(lab));
  if (found.attempts.length > 0) return { found, labsToGrade: taken };
  const odd = found.others.filter(({ isOdd }) => isOdd).map((one) => quote(one.path));
  throw new UsageError(
    `No submissions found in ${download}. Expected a folder or zip for each student.` +
      (odd.length > 0 ? ` It contains files such as ${odd.slice(0, 3).join(', ')}.` : ''),
  );
}

/** Whether `--only` names a target such as `lab1b`, rather than a scenario. */
const namesTarget = (only: string | undefined): only is string =>
  only !== undefined && targetNames().includes(only);

/** @throws UsageError if a requested step has no scenarios */
export async function assertPieces(
  targets: readonly GradeTarget[],
  suite?: CustomSuite,
): Promise<void> {
  for (const target of targets.filter(({ pieces }) => pieces))
    chooseScenarios(
      suite?.entries ?? (await readSuite(target.lab)),
      { ...target, lab: suite?.lab ?? target.lab },
      undefined,
    );
}

/**
 * Returns one target per column. Defaults to the suite's lab, or to all labs.
 * @param suite the lab of the instructor's suite, if one is used
 * @throws UsageError
 */
export function readTargets(
  words: readonly string[],
  { only, column }: Flags<'class'>,
  suite?: Lab,
): GradeTarget[] {
  const typed = namesTarget(only) ? [only] : words;
  const sums = column === undefined || typed.length === 0 ? typed : [typed.join('+')];
  const named = sums
    .map((sum) => parseSum(sum))
    // A grading job has no field for a single step.
    .map((one) => (one.step === undefined ? one : { lab: one.lab, pieces: [one.step] }));
  const other = named.find(({ lab }) => suite && lab.id !== suite.id)?.lab;
  if (other) throw new UsageError(`The suite is for ${suite?.id}, not for ${other.id}.`);
  if (only === undefined || namesTarget(only)) {
    const all = suite ? [suite] : LABS;
    return named.length > 0 ? named : all.map((lab) => ({ lab }));
  }
  const lab = suite ?? named[0]?.lab ?? findScenario(only)?.lab;
  if (!lab) throw new UsageError(describeUnknownScenario(only));
  assertScenarioIsGraded(lab, only);
  if (named.length > 1) throw new UsageError(`--only ${only} takes at most one lab or part.`);
  return [{ lab }];
}

/** @throws UsageError */
export function readSettings({ only, salt, seeds, base = 'mine' }: Flags<'class'>): GradeSettings {
  if (base !== 'solution' && base !== 'mine')
    throw new UsageError(
      `For a class, --base must be solution or mine (each student's own labs), not "${base}".`,
    );
  return {
    ...(only !== undefined && !namesTarget(only) && { only }),
    ...(seeds !== undefined && { seeds }),
    ...(salt !== undefined && { salt }),
    ...(base === 'solution' && { base }),
  };
}

/** Parses the deadline and the late penalty. @throws UsageError */
export function readLatePolicy({ due: typed, late }: Flags<'class'>): LatePolicy {
  if (late !== undefined && !isPenalty(late))
    throw new UsageError(
      `--late needs a penalty such as 10%/day, 2/hour, 50% or 0, not "${late}".`,
    );
  if (typed === undefined) return { penalty: late };
  const due = parseDeadline(typed);
  if (!due)
    throw new UsageError(
      `--due needs a time such as 2026-03-04T23:59 or 2026-03-04T23:59-05:00, not "${typed}".`,
    );
  return { due, penalty: late };
}

/** Locates the decisions file, defaulting to the one from the previous run. @throws UsageError */
export function findDecisions(
  files: ClassFiles,
  ledger: Ledger | undefined,
  typed: string | undefined,
) {
  const earlier =
    ledger?.decisionsPath && path.resolve(path.dirname(files.table), ledger.decisionsPath);
  const file = typed === undefined && earlier ? earlier : files.decisions;
  const isMissing = !fs.existsSync(file);
  if (isMissing && earlier && !ledger.hasNoDecisions)
    throw new UsageError(
      `Can't find ${file}, and this table was last graded with the decisions in ${earlier}. ` +
        `Pass the file's location with --decisions, or use an empty file to discard all decisions.`,
    );
  if (isMissing && typed !== undefined)
    throw new UsageError(`Can't find ${typed}. To start a decisions file, create an empty one.`);
  // A shared file that was empty may be gone. If so, the table goes back to its own.
  if (isMissing) return { file: files.decisions, remarks: [] };
  const isOther = Boolean(earlier) && earlier !== file;
  const remarks = isOther ? [`The decisions in ${earlier} no longer apply to this table.`] : [];
  return { file, remarks };
}

/** @throws UsageError */
export function openTable(typed: string): { files: ClassFiles; journal: Journal } {
  const files = nameClassFiles(resolveTypedPath(typed));
  if (fs.existsSync(files.journal)) return { files, journal: new Journal(files.journal) };
  throw new UsageError(
    `Can't find ${files.journal}, which ${formatCommand('class')} writes next to ${typed}.`,
  );
}
