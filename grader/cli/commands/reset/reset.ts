import fs from 'node:fs';
import path from 'node:path';
import { findSkeleton, findOriginal } from '../../../engine/loader/skeletons.ts';
import { readTarget } from '../../args/targets.ts';
import { UsageError } from '../../../engine/base/usage-error.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { WORKSPACE, labFolder, ROOT } from '../../../engine/paths.ts';
import type { CommandLine } from '../declarations/index.ts';
import { LABS } from '../../../labs/index.ts';
import { escapeControlChars } from '../../../engine/base/escape-control-chars.ts';
import {
  isProvided,
  listModifiedGivenFiles,
  listModifiedHarnessFiles,
} from '../../../engine/programs/provided-files.ts';
import { hasText } from '../../../engine/answers/answer-copy.ts';
import { readAnswers } from '../../../engine/answers/answers.ts';
import { buildAnswerFiles, findAnswer, nameAnswer } from '../../../engine/answers/find-answer.ts';
import { detectStyle } from '../../../formats/text/terminal-style.ts';
import { createPrinter } from '../../terminal/printer.ts';
import { NO_ANSWER } from '../show-answer.ts';
import { findCommittedText } from './committed-text.ts';
import { replaceFiles } from './replace-files.ts';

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

function sayDone(kept: string | undefined): void {
  console.log(kept === undefined ? 'Done.' : `Done. Your previous files are in ${kept}.`);
}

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
  const kept = replaceFiles(texts);
  for (const [file, text] of texts)
    console.log(escapeControlChars(`${text === undefined ? 'Removed' : 'Restored'} ${file}`));
  if (texts.size > 0) sayDone(kept);
  if (lost.length > 0) throw new UsageError(describeLoss(lost));
  if (texts.size === 0) console.log('No given files have been modified.');
  return 0;
}

function askToConfirm(files: Iterable<string>, replacement: string, args: string): number {
  createPrinter(detectStyle())(
    `These files will be replaced with ${replacement}:`,
    ...[...files].map((file) => `  ${file}`),
    'Your versions will be saved in .grades/before-reset. To continue, run: ' +
      `npm run reset ${args} --yes`,
  );
  return 0;
}

/** `npm run reset lab3b2 -- --answer` replaces the student's files with an answer's program. */
function resetToAnswer(target: GradeTarget, isConfirmed: boolean): number {
  const { lab, part, step } = target;
  const answer = findAnswer(target);
  if (!answer) {
    const first = readAnswers(lab).find((other) => !part || other.part.id === part.id);
    if (step || !first) throw new UsageError(NO_ANSWER);
    throw new UsageError(
      `Specify one answer, for example: npm run reset ${nameAnswer(lab, first)} -- --answer`,
    );
  }
  const texts = new Map(
    [...buildAnswerFiles(lab, answer)].map(([file, text]) => [`labs/${lab.folder}/${file}`, text]),
  );
  // Otherwise, running the command twice would make the answer the student's newest backup.
  if ([...texts].every(([file, text]) => hasText(path.join(WORKSPACE, file), text))) {
    console.log(`Your files already match answer ${answer.id}. Nothing was changed.`);
    return 0;
  }
  const args = `${nameAnswer(lab, answer)} -- --answer`;
  if (!isConfirmed) return askToConfirm(texts.keys(), `those of answer ${answer.id}`, args);
  sayDone(replaceFiles(texts));
  return 0;
}

/** `npm run reset lab1 [-- --yes]` backs up the student's files and restores the skeletons. */
export async function resetCommand({ words, flags }: CommandLine<'reset'>): Promise<number> {
  if (flags.given) return restoreGivenFiles(words);
  const target = readTarget('reset', words);
  if (flags.answer) return resetToAnswer(target, flags.yes ?? false);
  const files = studentFiles(target);
  if (target.step) {
    const { lab, part } = target;
    const whole = lab.id + part?.id.toLowerCase();
    throw new UsageError(
      `Step ${target.step} has no file of its own. npm run reset ${whole} resets all of part ` +
        `${part?.id}: ${files.join(', ')}.`,
    );
  }
  if (!flags.yes) return askToConfirm(files, 'their skeletons', `${words[0]} --`);
  const lost = files.filter((file) => findSkeleton(file) === undefined);
  if (lost.length > 0) throw new UsageError(`${describeLoss(lost)} Nothing was changed.`);
  sayDone(replaceFiles(new Map(files.map((file) => [file, findSkeleton(file)]))));
  return 0;
}
