/** Decides which parts' puzzles a student may open. */
import fs from 'node:fs';
import path from 'node:path';
import { hasSolution } from '../../course/course-sources.ts';
import { gradingFolder } from '../../course/paths.ts';
import type { GradeTarget, Lab, Part } from '../../kit/manifest.ts';
import { readStepRecord, type StepRecord } from '../saved/step-record.ts';
import { findPartsToPass } from './shown-files.ts';

export const findPuzzleList = (lab: Lab): string => path.join(gradingFolder(lab), 'puzzles.txt');

export const findPassedParts = ({ lab }: GradeTarget, record: StepRecord): Part[] =>
  lab.parts.filter(({ steps }) => steps.every(({ id }) => record.has(id)));

/**
 * Chooses the lab parts to take puzzles from. Puzzles reveal the solution, so the student must have
 * passed each part. The requested part comes first, and earlier parts supply more puzzles if
 * needed.
 */
export function choosePuzzleParts(target: GradeTarget, record: StepRecord): readonly Part[] {
  const { lab, part } = target;
  const passed = findPassedParts(target, record);
  const shown = passed.filter((one) => findPartsToPass(lab, passed, one).length === 0);
  if (!part) return shown;
  if (!shown.includes(part)) return [];
  return part.independent ? [part] : shown.slice(0, shown.indexOf(part) + 1).toReversed();
}

/** Keeps the parts for which `npm run fix` would now offer a puzzle. */
export function keepPartsWithPuzzles(lab: Lab, parts: readonly Part[]): Part[] {
  if (parts.length === 0 || !hasSolution(lab) || !fs.existsSync(findPuzzleList(lab))) return [];
  const record = readStepRecord(lab.id);
  return parts.filter((part) => choosePuzzleParts({ lab, part }, record).length > 0);
}
