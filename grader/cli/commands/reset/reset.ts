import fs from 'node:fs';
import path from 'node:path';
import { findSkeleton, findOriginal } from '../../../course/skeletons.ts';
import { readTarget } from '../../args/targets.ts';
import { UsageError } from '../../../util/usage-error.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { displayPath, WORKSPACE, labFolder, ROOT } from '../../../course/paths.ts';
import type { CommandLine } from '../../declarations/index.ts';
import { LABS } from '../../../labs/index.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import {
  isProvided,
  listModifiedGivenFiles,
  listModifiedHarnessFiles,
} from '../../../engine/parent/submission/provided-files.ts';
import { readAnswers, type ProgramFiles } from '../../../programs/answers/answers.ts';
import { buildAnswerFiles, findAnswer, nameAnswer } from '../../../programs/answers/find-answer.ts';
import { planAnswerFiles, planFiles } from '../../../programs/answers/plan-files.ts';
import { NO_ANSWER } from '../show-answer.ts';
import { formatRestoreArgs, listBackups, readBackups, readLabFiles } from './backups.ts';
import { findCommittedText } from './committed-text.ts';
import { CourseTexts } from './course-texts.ts';
import { listPassingVersions, PASSED } from './passing-versions.ts';
import { backUpFiles, replaceFiles } from './replace-files.ts';
import { replaceProgram, type Replacement } from './replace-program.ts';
import {
  planAnswerProgress,
  planRestoredProgress,
  planSkeletonProgress,
} from './reset-progress.ts';

/** The files that a student writes for a lab, or for a part of it. */
const studentFiles = ({ lab, part }: GradeTarget): string[] => [
  ...new Set(
    (part ? [part] : lab.parts).flatMap(({ files }) =>
      files.map((file) => `labs/${lab.folder}/${file}`),
    ),
  ),
];

const describeLoss = (files: readonly string[]): string =>
  `This copy of the course is missing the original of ${files.join(', ')}. Use a fresh copy.`;

/**
 * `npm run reset [lab1] -- --given` restores the files that the course provides. It doesn't ask for
 * confirmation, since students aren't supposed to edit those files.
 */
function restoreGivenFiles(words: readonly string[]): number {
  // Don't restore a lab whose whole folder was deleted.
  const present = LABS.filter((lab) => fs.existsSync(labFolder(lab)));
  const given = listModifiedGivenFiles(
    words.length > 0 ? [readTarget('reset', words).lab] : present,
  );
  const harness = ROOT === WORKSPACE ? listModifiedHarnessFiles() : [];
  const texts = new Map([
    ...given.map((file) => [file, findOriginal(file)] as const),
    ...harness.map((file) => [file, findCommittedText(file)] as const),
  ]);
  const lost = [...texts.keys()].filter(
    (file) => texts.get(file) === undefined && isProvided(file),
  );
  for (const file of lost) texts.delete(file);
  const backup = backUpFiles(texts.keys());
  replaceFiles(texts, backup);
  for (const [file, text] of texts)
    console.log(escapeControlChars(`${text === undefined ? 'Removed' : 'Restored'} ${file}`));
  if (texts.size > 0)
    console.log(backup ? `Done. Your previous files are in ${displayPath(backup)}.` : 'Done.');
  if (lost.length > 0) throw new UsageError(describeLoss(lost));
  if (texts.size === 0) console.log('No given files have been modified.');
  return 0;
}

/** `npm run reset lab3b2 -- --answer` replaces the student's files with an answer's program. */
function planAnswer(target: GradeTarget, course: CourseTexts, current: ProgramFiles): Replacement {
  const { lab, part, step } = target;
  const answer = findAnswer(target);
  if (!answer) {
    const first = readAnswers(lab).find((other) => !part || other.part.id === part.id);
    if (step || !first) throw new UsageError(NO_ANSWER);
    throw new UsageError(
      `Specify one answer, for example: npm run reset ${nameAnswer(lab, first)} -- --answer`,
    );
  }
  const files = buildAnswerFiles(lab, answer);
  const plan = planAnswerFiles(course, current, files, answer.part.independent);
  const progress = planAnswerProgress(lab, plan.incoming, answer);
  const args = `${nameAnswer(lab, answer)} -- --answer`;
  return { course, current, plan, progress, source: `answer ${answer.id}`, args };
}

/** `npm run reset lab1` restores the skeletons of a lab or a part. */
function planSkeletons(
  target: GradeTarget,
  course: CourseTexts,
  current: ProgramFiles,
): Replacement {
  const { lab, part, step } = target;
  const name = lab.id + (part?.id.toLowerCase() ?? '');
  const files = studentFiles(target);
  if (step)
    throw new UsageError(
      `Step ${step} has no file of its own. npm run reset ${name} resets all of part ` +
        `${part?.id}: ${files.join(', ')}.`,
    );
  const lost = files.filter((file) => findSkeleton(file) === undefined);
  if (lost.length > 0) throw new UsageError(`${describeLoss(lost)} Nothing was changed.`);
  const skeletons = new Map(files.map((file) => [path.basename(file), findSkeleton(file) ?? '']));
  const plan = planFiles(course, current, skeletons);
  const progress = planSkeletonProgress(lab, plan.incoming);
  return { course, current, plan, progress, source: 'the skeletons', args: `${name} --` };
}

/** `npm run reset lab1 -- --restore NAME` puts back the files of a backup or a passing version. */
function planRestore(
  { lab, part }: GradeTarget,
  course: CourseTexts,
  current: ProgramFiles,
  typed: string,
): Replacement {
  const backups = listBackups(course);
  const versions = readBackups(course, listPassingVersions(lab));
  const name = path.win32.basename(typed); // Accept the folder's path too, with either slash.
  const backup =
    name === PASSED
      ? versions[0]
      : [...backups, ...versions].find(({ folder }) => path.basename(folder) === name);
  if (!backup) {
    const commands = backups.map((other) => `\n  npm run reset ${formatRestoreArgs(lab, other)}`);
    const others = backups.length > 0 ? ` Its backups, newest first:${commands.join('')}` : '';
    const problem =
      name === PASSED
        ? `No passing version of ${lab.id} has been saved here yet. Undo your edit by hand, and ` +
          `then save one with: npm run grade ${lab.id}`
        : `${lab.id} has no backup named ${name}.`;
    const passed = `\nFor your last passing code: npm run reset ${lab.id} -- --restore ${PASSED}`;
    throw new UsageError(problem + others + (versions.length > 0 ? passed : ''));
  }
  const args = formatRestoreArgs(lab, backup);
  if (part) throw new UsageError(`A backup is restored as a whole. Run: npm run reset ${args}`);
  const plan = planFiles(course, current, backup.files);
  const progress = planRestoredProgress(lab, plan, backup.folder);
  const replacement = { course, current, plan, progress, args, backup };
  if (!versions.includes(backup)) return { ...replacement, source: `backup ${name}` };
  const source = `version ${path.basename(backup.folder)}`;
  return { ...replacement, source, passing: { older: versions[versions.indexOf(backup) + 1] } };
}

export async function resetCommand({ words, flags }: CommandLine<'reset'>): Promise<number> {
  if (flags.given) return restoreGivenFiles(words);
  const target = readTarget('reset', words);
  const course = new CourseTexts(target.lab);
  const current = readLabFiles(course, WORKSPACE);
  const replacement =
    flags.restore === undefined
      ? (flags.answer ? planAnswer : planSkeletons)(target, course, current)
      : planRestore(target, course, current, flags.restore);
  await replaceProgram(replacement, flags.yes ?? false);
  return 0;
}
