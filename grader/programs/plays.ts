/** Loads a lab's *plays*, the runnable demos in the lecture notes, and finds their programs. */
import fs from 'node:fs';
import path from 'node:path';
import { providedProgramName, type Experiment, type Play } from '../kit/plays.ts';
import { gradingFolder, mutantFolder, ROOT, solutionEntry } from '../course/paths.ts';
import type { Lab } from '../kit/manifest.ts';

/** Returns the entry file of a play's program: a buggy, partial or complete solution. */
export function findPlayEntry(lab: Lab, play: Play): string {
  const { misreading: mutantName, startingPoint: partialSolution } = play;
  if (mutantName !== undefined) return path.join(mutantFolder(lab), `${mutantName}.ts`);
  if (partialSolution === undefined) return solutionEntry(lab);
  return path.join(gradingFolder(lab), 'starting-points', `${partialSolution}.ts`);
}

/** Returns the entry files, by name, of the reference solution and the programs that plays run. */
export const findCoursePrograms = (lab: Lab, plays: readonly Play[]): ReadonlyMap<string, string> =>
  new Map([
    ['reference', solutionEntry(lab)],
    ...plays.map((play) => [providedProgramName(play), findPlayEntry(lab, play)] as const),
  ]);

/** The exports of a lab's `play.ts`. An experiment tabulates the results of many runs. */
export type PlayFile = {
  readonly plays: readonly Play[];
  readonly experiments?: readonly Experiment[];
};

export const hasPlayFile = ({ folder }: Lab): boolean =>
  fs.existsSync(path.join(ROOT, 'labs', folder, 'play.ts'));

/** Loads a lab's plays. The import path must keep this form so that the bundler can resolve it. */
export async function loadPlayFile(lab: Lab): Promise<PlayFile> {
  if (!hasPlayFile(lab)) return { plays: [] };
  const { folder } = lab;
  return { plays: [], ...((await import(`../../labs/${folder}/play.ts`)) as Partial<PlayFile>) };
}

export const loadPlays = async (lab: Lab): Promise<readonly Play[]> =>
  (await loadPlayFile(lab)).plays;
