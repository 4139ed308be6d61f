import fs from 'node:fs';
import path from 'node:path';
import { isInStudentCopy } from '../../course/install/handout.ts';
import { ROOT, solutionEntry } from '../../course/paths.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { LAB_OF, type Level } from './level.ts';
import { LEVELS } from './levels.ts';

export const findLabOf = (system: Level['system']): Lab | undefined =>
  LABS.find(({ id }) => id === LAB_OF[system]);

/** Returns the paths of a level's buggy and correct programs, or [] if either is unavailable. */
export function findProgramFiles({ system, mutant }: Level): string[] {
  const lab = findLabOf(system);
  if (!lab || !isInStudentCopy(lab)) return [];
  const correct = solutionEntry(lab);
  const mistaken = mutant && path.join(ROOT, `grader/labs/${lab.folder}/mutants/${mutant}.ts`);
  const files = [mistaken ?? correct, correct];
  return files.every((file) => fs.existsSync(file)) ? files : [];
}

/** Whether a level is playable. An instructor may have removed its lab or the solutions. */
export const isOffered = (level: Level): boolean => findProgramFiles(level).length > 0;

export const listLevels = (): Level[] => LEVELS.filter(isOffered);
