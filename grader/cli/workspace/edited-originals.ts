/** Says which edits to skeletons and given files a workspace or a site lacks. */
import path from 'node:path';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { readPlainFile } from '../../util/plain-file.ts';
import { findOriginal } from '../../course/skeletons.ts';
import { ROOT } from '../../course/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { listGivenFiles, listSkeletons } from './course-files.ts';

function isEdited(file: string): boolean {
  const { text } = readPlainFile(path.join(ROOT, file));
  return text !== undefined && normalizeLineEnds(text) !== findOriginal(file);
}

/**
 * Returns a warning that names each lab file that differs from its original.
 * @param advice what a student can do about it
 */
export function describeEditedOriginals(
  labs: readonly Lab[],
  advice: readonly string[] = [],
): string[] {
  const edited = labs
    .flatMap((lab) => [...listSkeletons(lab), ...listGivenFiles(lab)])
    .filter(isEdited);
  if (edited.length === 0) return [];
  return [
    '',
    'Your edits to these files were left out, and their originals were used:',
    ...edited.map((file) => `  ${file}`),
    ...advice,
    'To give an edit to a whole class, see "Edit a skeleton" in docs/instructors/customizing.md.',
  ];
}
