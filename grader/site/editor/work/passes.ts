/** Determines whether earlier passing results still apply to the current code. */
import { hashText } from '../../../../labs/harness/data/random.ts';
import { toMixedBasesKey } from '../../../practice/progress/mixed-bases.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import { folderOf, type Work } from './work.ts';
import type { GradeHistory } from '../../storage/history.ts';

/** Reads the student's files for this lab and for any dependencies that they have started. */
export function readProgram(work: Work, lab: EditorLab, labs: readonly EditorLab[]): Files {
  const edited = work.listEdited();
  const isBegun = (one: EditorLab): boolean => edited.some((p) => p.startsWith(folderOf(one)));
  const lower = labs.filter((one) => lab.lower.includes(one.id) && isBegun(one));
  return Object.assign({}, ...[lab, ...lower].map((one) => work.readLab(one))) as Files;
}

/** Computes a short hash that identifies a version of the student's code. */
export function hashProgramFiles(files: Files, labs: readonly EditorLab[]): string {
  const toStable = (path: string, text: string): string =>
    labs.find(({ skeletons }) => skeletons[path] === text)?.stableSkeletons?.[path] ?? text;
  const text = Object.entries(files)
    .flatMap(([path, source]) => [path, toStable(path, source)])
    .join('\0');
  return `${text.length}-${hashText(text).toString(36)}`;
}

/** Identifies a lab's files by their exact text, in any order. */
export const identifyFiles = (files: Files): string =>
  hashProgramFiles(Object.fromEntries(Object.entries(files).toSorted()), []);

type Part = EditorLab['parts'][number];

/** Whether the code with hash `codeHash` has passed all of a part's scenarios. */
export const isPartFinished = (part: Part, { passes }: GradeHistory, codeHash: string): boolean =>
  !passes?.[toMixedBasesKey(part.id)] &&
  part.scenarios.every((id) => passes?.[id]?.stamp === codeHash);

/** Whether the code with hash `codeHash` has passed all of a lab's required parts. */
export const isLabFinished = (
  { parts }: EditorLab,
  history: GradeHistory,
  codeHash: string,
): boolean => parts.every((part) => part.challenge || isPartFinished(part, history, codeHash));
