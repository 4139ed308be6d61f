/** Decides what a lab's files become, so that the parts that stay still build. Does no I/O. */
import { hasIndependentParts } from '../../engine/parent/score/remaining-rows.ts';
import type { ProgramFiles } from './answers.ts';
import {
  addNumber,
  exportsName,
  findImportedFiles,
  listImports,
  redirectImports,
  removeImportNumbers,
  removeNumber,
} from './imports.ts';
import type { KnownTexts } from './known-texts.ts';

export type FilePlan = {
  /** All of the lab's files afterward. */
  readonly next: ProgramFiles;
  /** The files that take the place of the current ones, even if they are the same. */
  readonly incoming: ProgramFiles;
  /** The new names of the replaced files that another part still needs. */
  readonly copies: ReadonlyMap<string, string>;
};

const listWrittenFiles = ({ lab }: KnownTexts): string[] => [
  ...new Set(lab.parts.flatMap(({ files }) => files)),
];

const listOtherPartFiles = (course: KnownTexts, incoming: ProgramFiles): string[] =>
  listWrittenFiles(course).filter((file) => !incoming.has(file));

function findName(file: string, isFree: (name: string) => boolean): string {
  for (let number = 1; ; number++)
    if (isFree(addNumber(file, number))) return addNumber(file, number);
}

/** Renames the helper files of an independent part's answer if their names are taken. */
function renameHelpers(
  course: KnownTexts,
  current: ProgramFiles,
  answer: ProgramFiles,
): ProgramFiles {
  const written = listWrittenFiles(course);
  const ofOthers = findImportedFiles(current, listOtherPartFiles(course, answer));
  const ofPart = findImportedFiles(
    current,
    written.filter((file) => answer.has(file)),
  );
  const files = new Map(answer);
  // A helper comes after those that it imports, so its text is final when its turn comes.
  for (const helper of [...answer.keys()].filter((file) => !written.includes(file))) {
    const text = files.get(helper) ?? '';
    const name = findName(helper, (candidate) => {
      const found = current.get(candidate) ?? text;
      if (found === text) return true;
      if (course.isOwn(current, candidate))
        return ofPart.has(candidate) && !ofOthers.has(candidate);
      return !ofOthers.has(candidate) || removeImportNumbers(found) !== removeImportNumbers(text);
    });
    files.delete(helper);
    files.set(name, text);
    for (const [file, old] of files) files.set(file, redirectImports(old, file, helper, name));
  }
  return files;
}

/** Lists the incoming files that a file can't use in place of those that it now imports. */
function listBrokenImports(
  course: KnownTexts,
  current: ProgramFiles,
  incoming: ProgramFiles,
  importer: string,
): string[] {
  const isChanged = (file: string): boolean => {
    const [old, text] = [current.get(file) ?? '', incoming.get(file)];
    if (text === undefined || text === old) return false;
    // A skeleton has nothing to lose, and a later answer's file can stand in for an earlier one.
    const version = course.findVersion(file, old) ?? Infinity;
    return version > 0 && version >= (course.findVersion(file, text) ?? 0);
  };
  return listImports(current, importer).flatMap(({ file, names }) => {
    const text = incoming.get(file);
    if (text === undefined) return [];
    // Parts that build on each other are meant to use each other's new code.
    const isBroken = hasIndependentParts(course.lab)
      ? [...findImportedFiles(current, [file])].some(isChanged)
      : text !== current.get(file) && names.some((name) => !exportsName(text, name));
    return isBroken ? [file] : [];
  });
}

/** Adds the files that must change along with the wanted ones, and keeps shared helpers new. */
function completeIncoming(
  course: KnownTexts,
  current: ProgramFiles,
  wanted: ProgramFiles,
): ProgramFiles {
  const [skeletons = new Map<string, string>()] = course.programs;
  const incoming = new Map(wanted);
  const others = listOtherPartFiles(course, wanted);
  for (const file of findImportedFiles(current, others)) {
    const version = course.findVersion(file, current.get(file) ?? '') ?? 0;
    const wantedVersion = course.findVersion(file, wanted.get(file) ?? '') ?? Infinity;
    if (!skeletons.has(file) && version > wantedVersion)
      incoming.set(file, current.get(file) ?? '');
  }
  const needed = findImportedFiles(new Map([...skeletons, ...current, ...wanted]), wanted.keys());
  for (const file of others) {
    const isDeleted = !current.has(file) && needed.has(file);
    const isLaterAnswer =
      !hasIndependentParts(course.lab) &&
      !course.isOwn(current, file) &&
      listBrokenImports(course, current, incoming, file).length > 0;
    if (isDeleted || isLaterAnswer) incoming.set(file, skeletons.get(file) ?? '');
  }
  return incoming;
}

/** Lists the files that came from an answer or a reset, and that nothing imports any longer. */
function listStrays(course: KnownTexts, current: ProgramFiles, plan: FilePlan): string[] {
  const { next, incoming } = plan;
  const written = listWrittenFiles(course);
  const usedBefore = findImportedFiles(current, written);
  const isOurs = ([file, text]: readonly [string, string]): boolean => {
    if (written.includes(file) || incoming.has(file) || !course.hasName(file)) return false;
    const isDuplicate = removeNumber(file) !== file && next.get(removeNumber(file)) === text;
    if (isDuplicate || !course.isOwn(next, file)) return true;
    return usedBefore.has(file) && course.isBasedOnAnswer(file, text);
  };
  const roots = [...next].flatMap((entry) => (isOurs(entry) ? [] : [entry[0]]));
  const used = findImportedFiles(next, roots);
  return [...next.keys()].filter((file) => !used.has(file));
}

/** Puts the `wanted` files in place. If another part needs a replaced file, it gets a copy. */
export function planFiles(
  course: KnownTexts,
  current: ProgramFiles,
  wanted: ProgramFiles,
): FilePlan {
  const incoming = completeIncoming(course, current, wanted);
  const next = new Map([...current, ...incoming]);
  const copies = new Map<string, string>();
  const staying = new Set(listOtherPartFiles(course, incoming));
  for (const importer of staying) {
    for (const file of listBrokenImports(course, current, incoming, importer)) {
      if (!copies.has(file)) {
        const name = findName(removeNumber(file), (candidate) => !next.has(candidate));
        copies.set(file, name);
        next.set(name, current.get(file) ?? '');
      }
      const at = copies.get(importer) ?? importer;
      next.set(at, redirectImports(next.get(at) ?? '', at, file, copies.get(file) ?? file));
    }
    for (const { file } of listImports(current, importer))
      if (copies.has(file) || !incoming.has(file)) staying.add(file);
  }
  const plan = { next, incoming, copies };
  for (const file of listStrays(course, current, plan)) next.delete(file);
  return plan;
}

/** Puts an answer's files in place. This is `reset --answer`, and the editor's button. */
export const planAnswerFiles = (
  course: KnownTexts,
  current: ProgramFiles,
  answer: ProgramFiles,
  isIndependent: boolean,
): FilePlan =>
  planFiles(course, current, isIndependent ? renameHelpers(course, current, answer) : answer);
