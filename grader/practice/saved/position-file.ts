/**
 * Remembers the step that a session has open. `.grades/LAB.position` holds the step's ID, and
 * counts only until the lab is next graded or reset by another command.
 */
import path from 'node:path';
import { GRADES_FOLDER } from '../../course/paths.ts';
import type { Lab } from '../../kit/manifest.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { findActiveTime, findChangeTime } from './grade-reports.ts';
import { readStored } from './stored-file.ts';

const findFile = ({ id }: Lab): string => path.join(GRADES_FOLDER, `${id}.position`);

const findPositionTime = (lab: Lab): number => findChangeTime(findFile(lab));

export function savePosition(lab: Lab, step: string): void {
  try {
    writeFileAtomic(findFile(lab), `${step}\n`);
  } catch {
    // Grading reports a folder that can't be written. The next session then follows the results.
  }
}

export const readPosition = (lab: Lab): string | undefined =>
  findPositionTime(lab) >= findActiveTime(lab)
    ? readStored(findFile(lab), (text) => text.trim())
    : undefined;

/** Finds the lab of the last session, unless any lab has been graded or reset since. */
export function findLastPosition(labs: readonly Lab[]): Lab | undefined {
  const [newest] = labs.toSorted((a, b) => findPositionTime(b) - findPositionTime(a));
  const time = newest ? findPositionTime(newest) : 0;
  return time > 0 && labs.every((lab) => findActiveTime(lab) <= time) ? newest : undefined;
}
