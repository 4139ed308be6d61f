/** A lab that nobody has written into yet: no scenario can pass, so they need not all be run. */
import path from 'node:path';
import type { SubmissionBundle } from '../loader/bundle-submission.ts';
import { readPlainFile } from '../loader/plain-file.ts';
import { isSkeleton, listOriginalTexts } from '../loader/skeletons.ts';
import { listLabFiles } from './lower-labs.ts';
import type { Lab, Part } from '../../kit/manifest.ts';

/**
 * Whether every file that students write is still the course's skeleton, letter for letter. A
 * `todo` alone says nothing: most programs have some left, in steps that come later.
 */
export const isUntouchedLab = (lab: Lab, entry: string): boolean =>
  path.basename(entry) === 'index.ts' &&
  listLabFiles(lab).written.every((file) =>
    isSkeleton(path.join(path.dirname(entry), file), `labs/${lab.folder}/${file}`),
  );

/** What no formatter changes. */
const keepWords = (text: string): string => text.replaceAll(/\W/g, '');

/** Whether a part's files differ from their skeletons; undefined if the program has others. */
export function isEditedPart(
  lab: Lab,
  { files }: Part,
  entry: string,
  { missing }: Pick<SubmissionBundle, 'missing'>,
): boolean | undefined {
  if (path.basename(entry) !== 'index.ts') return undefined;
  const answers = files.map((name) => {
    if (missing.includes(name)) return false;
    const { text } = readPlainFile(path.join(path.dirname(entry), name));
    const skeletons = listOriginalTexts(`labs/${lab.folder}/${name}`);
    if (text === undefined || skeletons.length === 0) return undefined;
    return !skeletons.map(keepWords).includes(keepWords(text));
  });
  return answers.includes(undefined) ? undefined : answers.includes(true);
}
