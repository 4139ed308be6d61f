import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { GradeTarget, Lab } from '../kit/manifest.ts';
import type { MutantDeclaration } from '../kit/mutant.ts';
import { unpackLastAnswer } from './answers/last-answer.ts';
import { listWrittenNames } from '../util/list-folder.mjs';
import { gradingFolder, mutantFolder, solutionEntry } from '../course/paths.ts';

/** A gradable program that ships with the course: a solution, or a modified copy of one. */
export type Implementation = { readonly name: string; readonly entry: string };

/** A program that must pass every scenario of its targets. */
export type CorrectProgram = Implementation & {
  readonly targets: readonly GradeTarget[];
  /** The steps that the program doesn't implement, which are excluded from `targets`. */
  readonly unclaimed?: readonly string[];
  /** Whether students learn from the program, so that it must pass the unscored scenarios too. */
  readonly isModel?: boolean;
};

const listFolder = (folder: string): string[] =>
  fs.existsSync(folder) ? listWrittenNames(folder).toSorted() : [];

const listSubfolders = (folder: string): string[] =>
  listFolder(folder).filter((name) => fs.statSync(path.join(folder, name)).isDirectory());

const gradedTargets = (lab: Lab): GradeTarget[] =>
  lab.parts.filter(({ challenge }) => !challenge).map((part) => ({ lab, part }));

/** Reads an alternate solution. Its `unclaimed.txt` lists the steps it omits, such as `C4 C6`. */
function readAlternate(lab: Lab, folder: string): CorrectProgram {
  const file = path.join(folder, 'unclaimed.txt');
  const unclaimed: string[] =
    (fs.existsSync(file) && fs.readFileSync(file, 'utf8').match(/\S+/g)) || [];
  const targets = gradedTargets(lab).flatMap((target) => {
    const steps = target.part?.steps ?? [];
    const claimed = steps.filter(({ id }) => !unclaimed.includes(id));
    if (claimed.length === steps.length) return [target];
    return claimed.map(({ id }) => ({ ...target, step: id }));
  });
  return { name: path.basename(folder), entry: path.join(folder, 'index.ts'), unclaimed, targets };
}

/** Returns the program after the last worked answer, which does what the hints say. */
function findHintsProgram(lab: Lab): CorrectProgram[] {
  const entry = unpackLastAnswer(lab);
  if (entry === undefined) return [];
  return [{ name: 'hints', entry, targets: [{ lab }], isModel: true }];
}

/** Lists the alternative solutions. If one fails a step it implements, the grader is wrong. */
export function listAlternates(
  lab: Lab,
  root = path.join(gradingFolder(lab), 'alternates'),
): CorrectProgram[] {
  const written = listSubfolders(root).map((name) => readAlternate(lab, path.join(root, name)));
  const all = [...written, ...findHintsProgram(lab)];
  return all.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

export const listCorrectPrograms = (lab: Lab): CorrectProgram[] => [
  { name: 'solution', entry: solutionEntry(lab), targets: [{ lab }], isModel: true },
  ...listAlternates(lab),
];

/**
 * Maps a variant folder to its targets: `step-e4` to that step, `part-d` to that part,
 * `all-parts` to the whole lab, and any other name to all parts except the optional challenges.
 */
function variantTargets(lab: Lab, folder: string): GradeTarget[] {
  if (folder === 'all-parts') return [{ lab }];
  const namedPart = lab.parts.find(({ id }) => folder === `part-${id.toLowerCase()}`);
  if (namedPart) return [{ lab, part: namedPart }];
  const step = /^step-(\w+)$/.exec(folder)?.[1]?.toUpperCase();
  if (step === undefined) return gradedTargets(lab);
  return lab.parts.filter(({ id }) => step.startsWith(id)).map((part) => ({ lab, part, step }));
}

/** Lists the variants: the solution with one change, which must keep its points. */
export function variants(
  lab: Lab,
  root = path.join(gradingFolder(lab), 'variants'),
): CorrectProgram[] {
  return listSubfolders(root).flatMap((folder) =>
    listFolder(path.join(root, folder)).map((file) => ({
      name: `${folder}/${file.replace(/\.ts$/, '')}`,
      entry: path.join(root, folder, file),
      targets: variantTargets(lab, folder),
    })),
  );
}

/** A solution with one deliberate bug. `declaration` says how it's expected to fail. */
export type Mutant = Implementation & { readonly declaration: MutantDeclaration };

export async function loadMutants(lab: Lab): Promise<Mutant[]> {
  const folder = mutantFolder(lab);
  const files = listFolder(folder).filter((file) => file.endsWith('.ts'));
  return Promise.all(
    files.map(async (file) => {
      const entry = path.join(folder, file);
      const { declaration } = (await import(pathToFileURL(entry).href)) as {
        declaration: MutantDeclaration;
      };
      return { name: file.slice(0, -3), entry, declaration };
    }),
  );
}
