import fs from 'node:fs';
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

/** `npm run reset lab1 [-- --yes]` backs up the student's files and restores the skeletons. */
export async function resetCommand({ words, flags }: CommandLine<'reset'>): Promise<number> {
  if (flags.given) return restoreGivenFiles(words);
  const target = readTarget('reset', words);
  const files = studentFiles(target);
  if (target.step) {
    const { lab, part } = target;
    const whole = lab.id + part?.id.toLowerCase();
    throw new UsageError(
      `Step ${target.step} has no file of its own. npm run reset ${whole} resets all of part ` +
        `${part?.id}: ${files.join(', ')}.`,
    );
  }
  if (!flags.yes) {
    console.log('These files will be replaced with their skeletons:');
    for (const file of files) console.log(`  ${file}`);
    const command = `npm run reset ${words[0]} -- --yes`;
    console.log(
      `Your versions will be saved in .grades/before-reset. To continue, run: ${command}`,
    );
    return 0;
  }
  const lost = files.filter((file) => findSkeleton(file) === undefined);
  if (lost.length > 0) throw new UsageError(`${describeLoss(lost)} Nothing was changed.`);
  sayDone(replaceFiles(new Map(files.map((file) => [file, findSkeleton(file)]))));
  return 0;
}
