/**
 * Chooses the code for the labs that a lab depends on (`Lab.lower`): the student's own or the
 * reference solution. For example, Lab 4 runs on the Raft from Lab 3.
 */
import fs from 'node:fs';
import path from 'node:path';
import { groupBy } from '../../../util/group-by.ts';
import { joinNames } from '../../../kit/values.ts';
import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { BundleSyntax } from '../bundle/bundle-syntax.ts';
import { findInBundle, type FindSource } from '../bundle/find-in-bundle.ts';
import { isCourseFile, type Dependencies, type ProvidedFiles } from '../bundle/program-folder.ts';
import { StackMapper, type SourceLocation } from '../bundle/stack-mapper.ts';
import { resolveDisplayPath, solutionEntry, studentEntry, ROOT } from '../../../course/paths.ts';
import { type DependencySource, listReferenceLabs, formatLabNames } from './base-names.ts';
import type { Lab, Part } from '../../../kit/manifest.ts';
import { DISK, type SourceFiles } from '../../../util/source-files.ts';

export const listDependencyLabs = ({ lower }: Lab): Lab[] => [...lower];

const isLabFolder = (name: string): boolean =>
  /^lab\d-/.test(name) && fs.existsSync(path.join(ROOT, 'grader/labs', name));

/** Whether a file belongs to a lab, judging by its path or else by the files next to it. */
export function isFileOf(lab: Lab, file: string, files = DISK): boolean {
  // Use the innermost one, because a whole submission may be in a folder named after a lab.
  const labFolder = file.split(/[\\/]/).findLast(isLabFolder);
  if (labFolder !== undefined) return labFolder === lab.folder;
  const fullPath = resolveDisplayPath(file);
  const { written } = listLabFiles(lab);
  return [fullPath, path.dirname(fullPath)].some((folder) =>
    written.some((name) => files.findKind(path.join(folder, name))),
  );
}

export const listLabFiles = ({ folder, given, parts }: Lab): Required<ProvidedFiles> => ({
  folder,
  files: given,
  written: [...new Set(parts.flatMap(({ files }) => files))],
});

export const findSiblingEntry = (dep: Lab, entry: string): string =>
  path.join(path.dirname(entry), '..', dep.folder, 'index.ts');

/** Returns a dependency's entry file: by default, the student's copy next to the submission. */
function findDependencyEntry(
  lab: Lab,
  dep: Lab,
  entry: string,
  base: DependencySource | undefined,
  files: SourceFiles,
): string {
  const referenceLabs = listReferenceLabs(lab, base);
  if (referenceLabs.includes(dep.id)) return solutionEntry(dep);
  if (base === 'mine') return studentEntry(dep);
  if (base?.endsWith('.ts') && isFileOf(dep, base, files)) return resolveDisplayPath(base);
  const sibling = findSiblingEntry(dep, entry);
  if (!isCourseFile(entry) && files.findKind(path.dirname(sibling))) return sibling;
  return referenceLabs.length > 0 ? studentEntry(dep) : solutionEntry(dep);
}

export const chooseDependencyPrograms = (
  lab: Lab,
  entry: string,
  base?: DependencySource,
  files = DISK,
): Dependencies =>
  Object.fromEntries(
    listDependencyLabs(lab).map((dep) => {
      const given = listLabFiles(dep);
      return [dep.id, { entry: findDependencyEntry(lab, dep, entry, base, files), given }];
    }),
  );

/** Lists the dependencies that don't use the reference solution. */
export const listStudentLabs = (lab: Lab, programs: Dependencies): Lab[] =>
  listDependencyLabs(lab).filter((dep) => programs[dep.id]?.entry !== solutionEntry(dep));

/** An unimplemented step of a dependency, with the location of its `todo` if it has one. */
export type MissingStep = {
  readonly lab: Lab;
  readonly step: string;
  readonly place?: SourceLocation;
};

/** The bundler turns `todo('A1')` into `(0, harness.todo)("A1")`, but keeps its line breaks. */
const TODO_CALL = /\btodo\s*\)\(\s*["`](\w+)["`]\s*\)/g;

type ParsedBundle = { readonly syntax: BundleSyntax; readonly mapper: StackMapper };
const parsedBundles = new WeakMap<SubmissionBundle, ParsedBundle>();

/** Parsing is slow, and Lab 5 searches the same bundle for two labs. */
function parseOnce(bundle: SubmissionBundle): ParsedBundle {
  const parsed = parsedBundles.get(bundle) ?? {
    syntax: new BundleSyntax(bundle.code),
    mapper: new StackMapper(bundle.map),
  };
  parsedBundles.set(bundle, parsed);
  return parsed;
}

/** Finds a dependency's unimplemented steps by searching the bundled code, without running it. */
export function findMissingSteps(lab: Lab, bundle: SubmissionBundle, files = DISK): MissingStep[] {
  const { syntax, mapper } = parseOnce(bundle);
  const code = syntax.uncommented;
  const isStudentCode = (place: SourceLocation | undefined): place is SourceLocation =>
    place !== undefined &&
    isFileOf(lab, place.file, files) &&
    !lab.given.includes(path.basename(place.file));
  const findSource: FindSource = (line, column) => mapper.originalPlace(line, column);
  const todos = findInBundle(code, TODO_CALL, findSource).flatMap(({ match, place }) =>
    isStudentCode(place) && syntax.isInIdentifier(match.index)
      ? [{ lab, step: match[1] ?? '', place }]
      : [],
  );
  const isMentioned = (name: string): boolean =>
    findInBundle(code, new RegExp(name, 'g'), findSource).some(({ place }) => isStudentCode(place));
  // Some steps have no `todo`, because the student must add a new function instead. If the code
  // mentions that function, only `tryAddedFunctions` can tell whether it exists.
  const missingFunctions = Object.entries(lab.addedFunctions)
    .filter(([, name]) => !isMentioned(name))
    .map(([step]) => ({ lab, step }));
  return [...todos, ...missingFunctions].toSorted((a, b) => (a.step < b.step ? -1 : 1));
}

/** Returns the unimplemented steps that block a part, keeping only the first per dependency. */
export function findNeededSteps({ needs }: Part, missing: readonly MissingStep[]): MissingStep[] {
  const needed = missing.filter(({ lab, step }) =>
    needs[lab.id]?.some((prefix) => step.startsWith(prefix)),
  );
  return needed.filter(({ lab }, i) => needed.findIndex((other) => other.lab === lab) === i);
}

export const describeAbsentLabs = (absent: readonly Lab[]): string[] =>
  absent.map(
    ({ id, folder }) =>
      `There is no folder ${folder} next to the submission, ` +
      `so it ran on the reference ${formatLabNames([id])}.`,
  );

/**
 * Explains why some parts ran on the reference solution, in one line for all the parts that lack
 * the same steps.
 */
export function describeMissingSteps(
  byPart: ReadonlyMap<Part, readonly MissingStep[]>,
  parts: readonly Part[],
): string[] {
  const nameStep = ({ lab, step, place }: MissingStep): string =>
    `${lab.id}${step.toLowerCase()}${place ? ` (${path.basename(place.file)}:${place.line})` : ''}`;
  const nameSteps = (part: Part): string => joinNames((byPart.get(part) ?? []).map(nameStep));
  const groups = groupBy(parts.filter(nameSteps), nameSteps);
  return [...groups].map(([steps, group]) => {
    const labs = formatLabNames((byPart.get(group[0]) ?? []).map(({ lab }) => lab.id));
    const ids = joinNames(group.map(({ id }) => id));
    const names = `${group.length === 1 ? 'Part' : 'Parts'} ${ids} ran`;
    const subject = group.length === parts.length ? 'Graded' : names;
    return `${subject} on the reference ${labs}. To do: ${steps}.`;
  });
}
