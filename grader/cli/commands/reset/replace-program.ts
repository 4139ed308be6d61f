/** Replaces some or all of a lab's program, after saying what that will cost. */
import fs from 'node:fs';
import path from 'node:path';
import type { ProgramFiles } from '../../../programs/answers/answers.ts';
import { displayPath } from '../../../course/paths.ts';
import { readStepRecord } from '../../../practice/saved/step-record.ts';
import { describeWriteError } from '../../../util/write-errors.ts';
import { diffLines } from '../../../formats/text/diff-lines.ts';
import { detectStyle, wrapText } from '../../../formats/text/terminal-style.ts';
import { joinNames } from '../../../kit/values.ts';
import { createPrinter } from '../../terminal/printer.ts';
import { describeWayBack, formatRestoreArgs, type Backup } from './backups.ts';
import type { CourseTexts } from './course-texts.ts';
import { findImportedFiles } from '../../../programs/answers/imports.ts';
import { readProgramBytes, savePassingVersion } from './passing-versions.ts';
import type { FilePlan } from '../../../programs/answers/plan-files.ts';
import { BACKUPS_FOLDER, backUpFiles, replaceFiles } from './replace-files.ts';
import { listStepsIn, recordProgress, saveProgress, type NewProgress } from './reset-progress.ts';
import { hashLabCode } from '../../../practice/saved/program-files.ts';

export type Replacement = {
  readonly course: CourseTexts;
  readonly current: ProgramFiles;
  readonly plan: FilePlan;
  readonly progress: NewProgress;
  /** Where the new files come from, such as "answer B2". */
  readonly source: string;
  /** The arguments that ask for this replacement, up to where `--yes` goes. */
  readonly args: string;
  readonly backup?: Backup;
  /** Set if `backup` is a passing version. `older` is the version before it. */
  readonly passing?: { readonly older: Backup | undefined };
};

const listChangedFiles = ({ current, plan: { next } }: Replacement): string[] =>
  [...new Set([...current.keys(), ...next.keys()])].filter(
    (file) => current.get(file) !== next.get(file),
  );

const toWorkspacePath = ({ course }: Replacement, file: string): string =>
  `labs/${course.lab.folder}/${file}`;

/** Lists the undone steps that may have code now. The student's own files can have any step. */
function listLostSteps({ course, current, progress }: Replacement, changed: string[]): string[] {
  const versions = changed.map((file) =>
    current.has(file) ? (course.findVersion(file, current.get(file) ?? '') ?? Infinity) : 0,
  );
  const version = Math.max(0, ...versions);
  const answered = course.answers.slice(0, version).flatMap(({ steps }) => steps);
  const record = readStepRecord(course.lab.id);
  const affected = listStepsIn(course.lab, new Set(changed));
  // A backup's files can have any step too, so only the records tell what it lacks.
  const mayHaveCode = (step: string): boolean =>
    record.has(step) ||
    (!progress.scenarios &&
      affected.includes(step) &&
      (version === Infinity || answered.includes(step)));
  return progress.replacedSteps.filter((step) => !progress.steps[step] && mayHaveCode(step));
}

function describeFile({ course, current, plan }: Replacement, file: string): string {
  const [original] = [...plan.copies].find(([, copy]) => copy === file) ?? [];
  if (original !== undefined) return `added: the current ${original}, which another part imports`;
  if (!current.has(file)) return 'added';
  if (plan.next.has(file) && !plan.incoming.has(file)) return 'changed to import that copy';
  const change = plan.next.has(file) ? 'replaced' : 'removed';
  return course.isOwn(current, file) ? `${change}: has your own work` : change;
}

function describeChanges(replacement: Replacement, changed: string[], width: number): string[] {
  const { source, progress, backup, plan } = replacement;
  const isRedirected = (file: string): number =>
    Number(!plan.incoming.has(file) && replacement.current.has(file));
  const column = Math.max(...changed.map(({ length }) => length));
  const rows = changed
    .toSorted((a, b) => isRedirected(a) - isRedirected(b))
    .map((file) => {
      const name = toWorkspacePath(replacement, file.padEnd(column));
      return `  ${name}  ${describeFile(replacement, file)}`;
    });
  const lost = listLostSteps(replacement, changed);
  const isLater = !backup && Object.keys(progress.steps).length > 0;
  const noun = lost.length > 1 ? 'steps' : 'step';
  const steps = `${isLater ? 'the later ' : ''}${noun} ${joinNames(lost)}`;
  const cost = backup ? `This may undo ${steps}.` : `This undoes any work on ${steps}.`;
  return [
    `Resetting to ${source} changes these files:`,
    ...rows,
    ...(lost.length > 0 ? wrapText(cost, width) : []),
  ];
}

/** Shows what going back would undo, since the student may have done real work meanwhile. */
const describeEdits = (replacement: Replacement, changed: string[]): string[] =>
  changed.flatMap((file) => [
    `In ${toWorkspacePath(replacement, file)}, going back adds (+) and removes (-) these lines:`,
    ...diffLines(replacement.current.get(file) ?? '', replacement.plan.next.get(file) ?? ''),
    '',
  ]);

function describeConfirmation(replacement: Replacement, changed: string[]): string[] {
  const { course, current, args } = replacement;
  const command = `npm run reset ${args} --yes`;
  if (changed.length === 0) return [`To restore its progress, run: ${command}`];
  return [
    changed.some((file) => course.isOwn(current, file))
      ? `Your own work will be saved in ${displayPath(BACKUPS_FOLDER)}.`
      : 'None of these files has your own work.',
    `To continue, run: ${command}`,
  ];
}

function describeOlderVersion({ course, passing }: Replacement): string[] {
  if (!passing?.older) return [];
  const args = formatRestoreArgs(course.lab, passing.older);
  return [`To see the version before it, run: npm run reset ${args}`];
}

/** After an experiment, the replaced files usually aren't work that the student wants back. */
const describeUndo = ({ course }: Replacement, folder: string): string[] => [
  `Your previous files are in ${displayPath(folder)}. To undo this reset, run:`,
  `  npm run reset ${formatRestoreArgs(course.lab, { folder })} --yes`,
];

/** Writes the changes. A restored file keeps its encoding and its line endings. */
function writeChanges(replacement: Replacement, changed: string[], saved?: string): void {
  const { plan, backup } = replacement;
  const contents = changed.map((file) => {
    const name = toWorkspacePath(replacement, file);
    const text = plan.next.get(file);
    const isRestored = backup && text !== undefined && backup.files.get(file) === text;
    return [name, isRestored ? fs.readFileSync(path.join(backup.folder, name)) : text] as const;
  });
  replaceFiles(new Map(contents), saved);
}

/** Saves the replaced files with all that they import, so that the backup builds when restored. */
function backUp(replacement: Replacement, changed: string[]): string | undefined {
  const { current, plan } = replacement;
  const files = findImportedFiles(current, [...plan.incoming.keys(), ...changed]);
  return backUpFiles([...files].map((file) => toWorkspacePath(replacement, file)));
}

/** @throws UsageError */
export async function replaceProgram(
  replacement: Replacement,
  isConfirmed: boolean,
): Promise<void> {
  const { course, current, plan, progress, source, backup, passing } = replacement;
  const style = detectStyle();
  const print = createPrinter(style);
  const changed = listChangedFiles(replacement);
  const hasOwnWork = changed.some((file) => course.isOwn(current, file));
  if (passing && !isConfirmed) print(...describeEdits(replacement, changed));
  if (changed.length === 0) print(`Your files already match ${source}. No file was changed.`);
  else print(...describeChanges(replacement, changed, style.width));
  if (!isConfirmed && (changed.length > 0 || passing))
    return print(
      ...describeConfirmation(replacement, changed),
      ...describeOlderVersion(replacement),
    );
  const saved = hasOwnWork ? backUp(replacement, changed) : undefined;
  writeChanges(replacement, changed, saved);
  if (changed.length > 0) print('', 'Done.');
  if (!passing) print(...describeWayBack(course, plan.next, saved));
  else print(...(saved ? describeUndo(replacement, saved) : describeOlderVersion(replacement)));
  try {
    if (saved !== undefined) saveProgress(course.lab, current, saved);
    if (isConfirmed) await recordProgress(course.lab, progress);
    // The next experiment starts from this version, even if a newer one has passed.
    if (passing && backup)
      savePassingVersion(course.lab, readProgramBytes(course.lab, backup.folder), {
        codeHash: hashLabCode(course.lab),
      });
  } catch (error) {
    print(
      `Your progress could not be updated: ${describeWriteError(error)}.`,
      `To update it, run: npm run grade ${course.lab.id}`,
    );
  }
}
