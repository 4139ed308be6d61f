import { structuredPatch } from 'diff';
import { formatCount } from '../../../formats/text/format-count.ts';
import type { CourseUpdate } from './course-update.ts';
import type { UpdateStep } from './plan-update.ts';
import { RESTORE_COMMAND } from '../../../engine/programs/provided-files.ts';
import { RECORD_FILE } from '../../workspace/record.ts';
import { EDITS_FILE } from './handed-out.ts';

const CONTEXT_LINES = 2;

/** A diff between the old and new versions of a skeleton (a file of starter code). */
function skeletonDiffLines({ before, after }: UpdateStep): string[] {
  if (!before || !after) return [];
  const [older = '', newer = ''] = [before, after].map((text) =>
    `${text}`.replaceAll('\r\n', '\n'),
  );
  const { hunks } = structuredPatch('', '', older, newer, '', '', { context: CONTEXT_LINES });
  return hunks.flatMap(({ newStart, lines }) => [
    `  @@ line ${newStart}`,
    ...lines.map((line) => `  ${line}`.trimEnd()),
  ]);
}

function keptLines(step: UpdateStep, copies: string): string[] {
  const { file, kind, after, unmodifiedHashes, found } = step; // `found` is its state on disk.
  const wording = step.mayBeInstructorEdit ? 'as it is' : 'as you wrote it';
  const outcome = `${file} stays ${found === 'missing' ? 'deleted' : wording}`;
  if (!after) return [`${outcome}. The course no longer has this file.`];
  if (kind === 'given')
    return [
      `${outcome}.`,
      "  It is a given file, so its lab won't be graded until you run:",
      `  ${RESTORE_COMMAND}`,
    ];
  if (kind === 'skeleton' && step.before)
    return [`${outcome}. Its skeleton has changed:`, ...skeletonDiffLines(step)];
  const label =
    unmodifiedHashes.length === 0 ? 'The course now has a file with this name' : 'The new version';
  const lines = [`${outcome}. ${label}:`, `  ${copies}/new/${file}`];
  if (file !== 'package.json') return lines;
  return [
    ...lines,
    '  Copy its "imports", "scripts" and package versions into yours.',
    '  Until then, new labs and commands may not be found.',
  ];
}

function instructorLines(step: UpdateStep, copies: string): string[] {
  const { file, kind, action, found, after, isFromInstructor } = step;
  if (!isFromInstructor || !after || kind === 'course' || action === 'keep') return [];
  const line = `Your instructor has ${found === 'missing' ? 'added' : 'changed'} ${file}.`;
  return action === 'renew' // The instructor's new version replaced their older one.
    ? [`${line} The previous version:`, `  ${copies}/yours/${file}`]
    : [line];
}

/** Reports files and instructor's edits that the new handout drops. `take` applies a change. */
function revertedLines(step: UpdateStep): string[] {
  const { file, kind, action, after, unmodifiedHashes, isFromInstructor } = step;
  if (kind === 'course' || action !== 'take') return [];
  if (!after) return [`${file} was removed.`];
  const losesOldEdit = new Set(unmodifiedHashes).size > 1 && !isFromInstructor;
  return losesOldEdit ? [`${file} no longer has your instructor's earlier edits.`] : [];
}

function countLine(steps: readonly UpdateStep[]): string {
  const applied = steps.filter(({ action, file }) => action !== 'keep' && file !== EDITS_FILE);
  const added = applied.filter(({ found }) => found === 'missing').length;
  const removed = applied.filter(({ after }) => !after).length;
  const replaced = formatCount(applied.length - added - removed, 'file');
  return `${replaced} replaced, ${added} added, ${removed} removed.`;
}

const findLabFolder = ({ file }: UpdateStep): string => file.split('/').slice(0, 2).join('/');

/**
 * Formats the summary of an update.
 * @param copies the folder that holds the saved copies of files
 * @param hasFolder whether the student already has a folder
 */
export function updateLines(
  { versions: { before, after }, canChangeScores }: CourseUpdate,
  steps: readonly UpdateStep[],
  copies: string,
  hasFolder: (folder: string) => boolean,
): string[] {
  const updatedLabs = new Set(
    steps.filter(({ kind, action }) => kind === 'skeleton' && action === 'take').map(findLabFolder),
  );
  return [
    ...steps
      .filter(({ action }) => action === 'keep')
      .flatMap((step) => [...keptLines(step, copies), '']),
    ...steps
      .filter(({ action }) => action === 'overwrite')
      .flatMap(({ file }) => [
        `${file} was replaced with the course's version. Your version:`,
        `  ${copies}/yours/${file}`,
        '',
      ]),
    ...steps.flatMap((step) => instructorLines(step, copies)),
    ...(hasFolder(RECORD_FILE) ? steps.flatMap(revertedLines) : []),
    before === after
      ? `Updated within version ${after}: ${countLine(steps)}`
      : `Updated from ${before} to ${after}: ${countLine(steps)}`,
    ...[...updatedLabs]
      .filter((folder) => !hasFolder(folder))
      .map((folder) => `New lab: ${folder}/README.md`),
    canChangeScores
      ? 'Scores can change: the tests, or the code that runs them, are different. Grade again.'
      : 'Scores do not change: the tests, and the code that runs them, are the same.',
  ];
}
