/** Determines whether earlier passing results still apply to the current code. */
import { hashText } from '../../../../labs/harness/data/random.ts';
import { toMixedBasesKey } from '../../../practice/progress/mixed-bases.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import { folderOf, type Work } from './work.ts';
import { listOldFailures, type GradeHistory } from '../../storage/history.ts';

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

/** Lists the completed steps that haven't passed with the code whose hash is `codeHash`. */
export const listOldSteps = ({ steps, stepStamps }: GradeHistory, codeHash: string): string[] =>
  Object.keys(steps).filter(
    (step) => steps[step] === 'complete' && stepStamps?.[step] !== codeHash,
  );

/** Lists the completed steps that have failed since, but with other code. */
export const listEditedSteps = (history: GradeHistory, codeHash: string): string[] =>
  listOldFailures(history, codeHash).filter((step) => history.steps[step] === 'broken');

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

/** Summarizes the latest results, for example "32 of 100 points, 5 extra". */
export function describePoints({ parts }: EditorLab, { points, verdicts }: GradeHistory): string {
  if (!points) return '';
  const sum = (ids: readonly string[]): number =>
    ids.reduce((all, id) => all + (Number(points[id]) || 0), 0);
  const list = (isExtra: boolean): string[] =>
    parts.flatMap(({ challenge = false, scenarios }) => (challenge === isExtra ? scenarios : []));
  const isPassed = (id: string): boolean => verdicts[id] === 'pass';
  const [passed, extra] = [list(false).filter(isPassed), list(true).filter(isPassed)];
  return [
    `${sum(passed)} of ${sum(list(false))} points`,
    ...(extra.length > 0 ? [`${sum(extra)} extra`] : []),
  ].join(', ');
}
