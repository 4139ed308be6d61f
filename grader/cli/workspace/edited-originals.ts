/** Tells an instructor how to hand out their edits to skeletons and given files. */
import path from 'node:path';
import { normalizeLineEnds } from '../../engine/base/normalize-line-ends.ts';
import { readPlainFile } from '../../engine/loader/plain-file.ts';
import { findOriginal } from '../../engine/loader/skeletons.ts';
import { ROOT } from '../../engine/paths.ts';
import type { Lab } from '../../labs/index.ts';
import { listGivenFiles, listSkeletons } from './course-files.ts';
import { UPDATE_ORIGINALS } from './update-originals.ts';

function isEdited(file: string): boolean {
  const { text } = readPlainFile(path.join(ROOT, file));
  return text !== undefined && normalizeLineEnds(text) !== findOriginal(file);
}

/** Returns a warning that names each lab file that differs from its original. */
export function describeEditedOriginals(labs: readonly Lab[]): string[] {
  const edited = labs
    .flatMap((lab) => [...listSkeletons(lab), ...listGivenFiles(lab)])
    .filter(isEdited);
  if (edited.length === 0) return [];
  return [
    '',
    'Your edits to these files were left out, and their originals were used:',
    ...edited.map((file) => `  ${file}`),
    'If the edits are for all students, run this in the course, and then hand it out again:',
    ...UPDATE_ORIGINALS,
  ];
}
