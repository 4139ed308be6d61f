/** Detects unedited skeletons (starter files). They can't pass, so grading can stop early. */
import path from 'node:path';
import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import { isSkeleton, listOriginalTexts } from '../../../course/skeletons.ts';
import { listLabFiles } from './dependency-labs.ts';
import type { Lab, Part } from '../../../kit/manifest.ts';

/**
 * Whether all of the student's files are identical to their skeletons. Searching for `todo` calls
 * wouldn't work, because most edited programs still have some in later steps.
 */
export const isUntouchedLab = (lab: Lab, entry: string): boolean =>
  path.basename(entry) === 'index.ts' &&
  listLabFiles(lab).written.every((file) =>
    isSkeleton(path.join(path.dirname(entry), file), `labs/${lab.folder}/${file}`),
  );

/** Strips whitespace and punctuation, so that reformatting doesn't count as an edit. */
const stripFormatting = (text: string): string => text.replaceAll(/\W/g, '');

/** Whether a part's files differ from their skeletons. Undefined if they can't be compared. */
export function isEditedPart(
  lab: Lab,
  { files }: Part,
  entry: string,
  { missing }: Pick<SubmissionBundle, 'missing'>,
): boolean | undefined {
  if (path.basename(entry) !== 'index.ts') return undefined;
  const editedFlags = files.map((name) => {
    if (missing.includes(name)) return false;
    const { text } = readPlainFile(path.join(path.dirname(entry), name));
    const skeletons = listOriginalTexts(`labs/${lab.folder}/${name}`);
    if (text === undefined || skeletons.length === 0) return undefined;
    return !skeletons.map(stripFormatting).includes(stripFormatting(text));
  });
  return editedFlags.includes(undefined) ? undefined : editedFlags.includes(true);
}
