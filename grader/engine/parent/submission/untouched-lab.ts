/** Detects unedited skeletons (starter files). They can't pass, so grading can stop early. */
import path from 'node:path';
import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { isOriginalText, listOriginalTexts } from '../../../course/skeletons.ts';
import { listLabFiles } from './dependency-labs.ts';
import type { Lab, Part } from '../../../kit/manifest.ts';
import { DISK } from '../../../util/source-files.ts';
import { ROOT } from '../../../course/paths.ts';

/**
 * Whether all of the student's files are identical to their skeletons. Searching for `todo` calls
 * wouldn't work, because most edited programs still have some in later steps.
 */
export const isUntouchedLab = (lab: Lab, entry: string, files = DISK): boolean =>
  path.basename(entry) === 'index.ts' &&
  listLabFiles(lab).written.every((file) =>
    isOriginalText(
      `labs/${lab.folder}/${file}`,
      files.read(path.resolve(ROOT, entry, '..', file)).text,
    ),
  );

/** Strips whitespace and punctuation, so that reformatting doesn't count as an edit. */
const stripFormatting = (text: string): string => text.replaceAll(/\W/g, '');

/** Whether a part's files differ from their skeletons. Undefined if they can't be compared. */
export function isEditedPart(
  lab: Lab,
  part: Part,
  entry: string,
  { missing }: Pick<SubmissionBundle, 'missing'>,
  files = DISK,
): boolean | undefined {
  if (path.basename(entry) !== 'index.ts') return undefined;
  const editedFlags = part.files.map((name) => {
    if (missing.includes(name)) return false;
    const { text } = files.read(path.join(path.dirname(entry), name));
    const skeletons = listOriginalTexts(`labs/${lab.folder}/${name}`);
    if (text === undefined || skeletons.length === 0) return undefined;
    return !skeletons.map(stripFormatting).includes(stripFormatting(text));
  });
  return editedFlags.includes(undefined) ? undefined : editedFlags.includes(true);
}
