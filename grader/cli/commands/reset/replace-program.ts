/** Replaces some or all of a lab's program, after saying what that will cost. */
import fs from 'node:fs';
import path from 'node:path';
import type { ProgramFiles } from '../../../engine/answers/answers.ts';
import { displayPath } from '../../../engine/paths.ts';
import { readStepRecord } from '../../../engine/saved/step-record.ts';
import { describeWriteError } from '../../../engine/saved/write-errors.ts';
import { detectStyle, wrapText } from '../../../formats/text/terminal-style.ts';
import { joinNames } from '../../../kit/values.ts';
import { createPrinter } from '../../terminal/printer.ts';
import { describeWayBack, type Backup } from './backups.ts';
import type { CourseTexts } from './course-texts.ts';
import { findUsedFiles } from './imports.ts';
import type { FilePlan } from './plan-files.ts';
import { BACKUPS_FOLDER, backUpFiles, replaceFiles } from './replace-files.ts';
import { recordProgress, saveProgress, type NewProgress } from './reset-progress.ts';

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
  // A backup's files can have any step too, so only the records tell what it lacks.
  const mayHaveCode = (step: string): boolean =>
    record.has(step) || (!progress.scenarios && (version === Infinity || answered.includes(step)));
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
  const files = findUsedFiles(current, [...plan.incoming.keys(), ...changed]);
  return backUpFiles([...files].map((file) => toWorkspacePath(replacement, file)));
}

/** @throws UsageError */
export async function replaceProgram(
  replacement: Replacement,
  isConfirmed: boolean,
): Promise<void> {
  const { course, current, plan, progress, source, args } = replacement;
  const style = detectStyle();
  const print = createPrinter(style);
  const changed = listChangedFiles(replacement);
  const hasOwnWork = changed.some((file) => course.isOwn(current, file));
  if (changed.length === 0) print(`Your files already match ${source}. No file was changed.`);
  else print(...describeChanges(replacement, changed, style.width));
  if (!isConfirmed && changed.length > 0)
    return print(
      hasOwnWork
        ? `Your own work will be saved in ${displayPath(BACKUPS_FOLDER)}.`
        : 'None of these files has your own work.',
      `To continue, run: npm run reset ${args} --yes`,
    );
  const saved = hasOwnWork ? backUp(replacement, changed) : undefined;
  writeChanges(replacement, changed, saved);
  if (changed.length > 0) print('', 'Done.');
  print(...describeWayBack(course, plan.next, saved));
  try {
    if (saved !== undefined) saveProgress(course.lab, current, saved);
    if (isConfirmed) await recordProgress(course.lab, progress);
  } catch (error) {
    print(
      `Your progress could not be updated: ${describeWriteError(error)}.`,
      `To update it, run: npm run grade ${course.lab.id}`,
    );
  }
}
