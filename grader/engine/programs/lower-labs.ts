/** Chooses the code to use for a submission's lower labs, the labs that its lab depends on. */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { joinNames } from '../../kit/values.ts';
import type { SubmissionBundle } from '../loader/bundle-submission.ts';
import { findInBundle } from '../loader/find-in-bundle.ts';
import { isCourseFile, type LowerPrograms, type ProvidedFiles } from '../loader/program-folder.ts';
import { StackMapper, type SourcePlace } from '../loader/stack-mapper.ts';
import { resolveDisplayPath, solutionEntry, studentEntry, ROOT } from '../paths.ts';
import type { Lab, Part } from '../../kit/manifest.ts';

/**
 * The `--base` option: the reference solution, the student's own labs, or the path of one program,
 * relative to the course folder.
 */
export const BaseSchema = z.union([
  z.literal(['solution', 'mine']),
  z.templateLiteral([z.string(), '.ts']),
]);
export type Base = z.infer<typeof BaseSchema>;

export const lowerLabs = ({ lower }: Lab): Lab[] => [...lower];

const isLabFolder = (name: string): boolean =>
  /^lab\d-/.test(name) && fs.existsSync(path.join(ROOT, 'grader/labs', name));

/** Whether a file belongs to a lab, judging by its folder names or else by its sibling files. */
export function isFileOf(lab: Lab, file: string): boolean {
  const folders = file.split(/[\\/]/);
  if (folders.some(isLabFolder)) return folders.includes(lab.folder);
  const whole = resolveDisplayPath(file);
  const { written } = listLabFiles(lab);
  return [whole, path.dirname(whole)].some((folder) =>
    written.some((name) => fs.existsSync(path.join(folder, name))),
  );
}

/** Lists a lab's given files and the files that students write. */
export const listLabFiles = ({ folder, given, parts }: Lab): Required<ProvidedFiles> => ({
  folder,
  files: given,
  written: [...new Set(parts.flatMap(({ files }) => files))],
});

/** Returns a lower lab's entry file. The default is the folder next to the submission. */
function findLowerEntry(lower: Lab, entry: string, base: Base | undefined): string {
  if (base === 'mine') return studentEntry(lower);
  if (base !== undefined && isFileOf(lower, base)) return resolveDisplayPath(base);
  const beside = path.join(path.dirname(entry), '..', lower.folder, 'index.ts');
  const hasOwn = base !== 'solution' && !isCourseFile(entry) && fs.existsSync(path.dirname(beside));
  return hasOwn ? beside : solutionEntry(lower);
}

/** Returns the program to use for each lower lab, according to `base`. */
export const chooseLowerPrograms = (lab: Lab, entry: string, base?: Base): LowerPrograms =>
  Object.fromEntries(
    lowerLabs(lab).map((lower) => {
      const given = listLabFiles(lower);
      return [lower.id, { entry: findLowerEntry(lower, entry, base), given }];
    }),
  );

/** Lists the lower labs that don't use the reference solution. */
export const ownLowerLabs = (lab: Lab, programs: LowerPrograms): Lab[] =>
  lowerLabs(lab).filter((lower) => programs[lower.id]?.entry !== solutionEntry(lower));

/** An unimplemented step of a lower lab, with the location of its `todo` if it has one. */
export type MissingStep = {
  readonly lab: Lab;
  readonly step: string;
  readonly place?: SourcePlace;
};

/** Finds a lower lab's unimplemented steps from its source, which is the same on any machine. */
export function findMissingSteps(lab: Lab, { code, map }: SubmissionBundle): MissingStep[] {
  const mapper = new StackMapper(map);
  const isWritten = (place: SourcePlace | undefined): place is SourcePlace =>
    place !== undefined &&
    isFileOf(lab, place.file) &&
    !lab.given.includes(path.basename(place.file));
  const find = (pattern: RegExp) =>
    findInBundle(code, pattern, (line, column) => mapper.originalPlace(line, column)).flatMap(
      ({ match, place }) => (isWritten(place) ? [{ step: match[1] ?? '', place }] : []),
    );
  const left = find(/\btodo\)\("(\w+)"\)/g).map((one) => ({ lab, ...one }));
  const added = Object.entries(lab.addedFunctions)
    .filter(([, name]) => find(new RegExp(`\\b${name}\\b`, 'g')).length === 0)
    .map(([step]) => ({ lab, step }));
  return [...left, ...added].toSorted((a, b) => (a.step < b.step ? -1 : 1));
}

/** Returns, for each lower lab, the first unimplemented step that a part needs. */
export function findObstacles({ needs }: Part, missing: readonly MissingStep[]): MissingStep[] {
  const needed = missing.filter(({ lab, step }) =>
    needs[lab.id]?.some((one) => step.startsWith(one)),
  );
  return needed.filter(({ lab }, i) => needed.findIndex((one) => one.lab === lab) === i);
}

/** Formats lab IDs as "Lab 3" or "Lab 3 and Lab 4". */
export const formatLabNames = (ids: readonly string[]): string =>
  joinNames(ids.map((id) => `Lab ${id.slice(3)}`));

/** Describes each lower lab that was expected next to the submission but wasn't there. */
export const describeAbsentLabs = (absent: readonly Lab[]): string[] =>
  absent.map(
    ({ id, folder }) =>
      `There is no folder ${folder} next to the submission, ` +
      `so it ran on the reference ${formatLabNames([id])}.`,
  );

/** Explains why some parts ran on the reference solution, with one sentence per missing step. */
export function describeObstacles(
  obstacles: ReadonlyMap<Part, readonly MissingStep[]>,
  parts: readonly Part[],
): string[] {
  const steps = new Set(parts.flatMap((part) => obstacles.get(part) ?? []));
  return [...steps].map((one) => {
    const stopped = parts.filter((part) => obstacles.get(part)?.includes(one)).map(({ id }) => id);
    const name = formatLabNames([one.lab.id]);
    const where = one.place ? ` (${one.place.file}:${one.place.line})` : '';
    const who = `part${stopped.length === 1 ? '' : 's'} ${joinNames(stopped)}`;
    return (
      `Step ${one.step} of your ${name} is not written yet${where}, ` +
      `so ${who} ran on the reference ${name}.`
    );
  });
}
