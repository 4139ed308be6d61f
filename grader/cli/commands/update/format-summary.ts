/** Formats the report that `npm run update` prints: what it kept, replaced, added and removed. */
import { diffLines } from '../../../formats/text/diff-lines.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import { isGenerated, type CourseUpdate } from './course-update.ts';
import type { UpdateStep } from './plan-update.ts';
import { RESTORE_COMMAND } from '../../../engine/parent/bundle/replaced-files.ts';
import { RECORD_FILE } from '../../workspace/record.ts';
import { EDITS_FILE } from './who-edited.ts';

/** A diff between the old and new versions of a skeleton (a file of starter code). */
const formatSkeletonDiff = ({ before, after }: UpdateStep): string[] =>
  before && after ? diffLines(String(before), String(after)) : [];

function formatKeptFile(step: UpdateStep, copiesDir: string): string[] {
  const { file, kind, after, unmodifiedHashes, diskState } = step;
  const wording = step.mayBeInstructorEdit ? 'as it is' : 'as you wrote it';
  const outcome = `${file} stays ${diskState === 'missing' ? 'deleted' : wording}`;
  if (!after) return [`${outcome}. The course no longer has this file.`];
  // A *given* file is a lab file that students must not edit.
  if (kind === 'given')
    return [
      `${outcome}.`,
      '  It is a given file, so grading ignores your version. To restore it, run:',
      `  ${RESTORE_COMMAND}`,
    ];
  if (kind === 'skeleton' && step.before)
    return [`${outcome}. Its skeleton has changed:`, ...formatSkeletonDiff(step)];
  const label =
    unmodifiedHashes.length === 0 ? 'The course now has a file with this name' : 'The new version';
  const lines = [`${outcome}. ${label}:`, `  ${copiesDir}/new/${file}`];
  if (file !== 'package.json') return lines;
  return [
    ...lines,
    '  Copy its "imports", "scripts" and package versions into yours.',
    '  Until then, new labs and commands may not be found.',
  ];
}

function formatInstructorEdit(step: UpdateStep, copiesDir: string): string[] {
  const { file, kind, action, diskState, after, isFromInstructor } = step;
  if (!isFromInstructor || !after || kind === 'course' || action === 'keep') return [];
  const line = `Your instructor has ${diskState === 'missing' ? 'added' : 'changed'} ${file}.`;
  if (action !== 'replace-edit') return [line]; // No local edits were replaced.
  return [`${line} The previous version:`, `  ${copiesDir}/yours/${file}`];
}

/** Reports removed files and reverted instructor edits. Skips infrastructure (kind `course`). */
function formatRemovals(step: UpdateStep): string[] {
  const { file, kind, action, after, unmodifiedHashes, isFromInstructor } = step;
  if (kind === 'course' || action !== 'update') return [];
  if (!after) return [`${file} was removed.`];
  // Two different `unmodifiedHashes` mean that an instructor edited this file earlier.
  const losesOldEdit = new Set(unmodifiedHashes).size > 1 && !isFromInstructor;
  return losesOldEdit ? [`${file} no longer has your instructor's earlier edits.`] : [];
}

function formatCounts(steps: readonly UpdateStep[]): string {
  const applied = steps.filter(({ action, file }) => action !== 'keep' && file !== EDITS_FILE);
  const added = applied.filter(({ diskState }) => diskState === 'missing').length;
  const removed = applied.filter(({ after }) => !after).length;
  const merged = applied.filter(({ action }) => action === 'merge').length;
  const replaced = formatCount(applied.length - added - removed - merged, 'file');
  const merges = merged > 0 ? `${merged} merged, ` : '';
  return `${replaced} replaced, ${merges}${added} added, ${removed} removed.`;
}

/** An instructor's edit in the handout itself gets a line from `formatInstructorEdit` instead. */
const isChangedAssignment = (step: UpdateStep): boolean =>
  /^labs\/lab[^/]+\/README\.md$/.test(step.file) &&
  step.action === 'update' &&
  step.diskState !== 'missing' &&
  step.after !== undefined &&
  !step.isFromInstructor;

const findLabFolder = ({ file }: UpdateStep): string => file.split('/').slice(0, 2).join('/');

/**
 * @param copiesDir holds the student's replaced files (`yours/`) and unapplied versions (`new/`)
 * @param pathExists whether a file or folder exists before the update
 */
export function formatSummary(
  { versions: { before, after }, canChangeScores, addedLabs = [] }: CourseUpdate,
  steps: readonly UpdateStep[],
  copiesDir: string,
  pathExists: (file: string) => boolean,
): string[] {
  const skeletons = steps.filter(({ kind, action }) => kind === 'skeleton' && action === 'update');
  const updatedLabs = new Set(skeletons.map(findLabFolder));
  const losesEdits = steps.some(({ action, file }) => action === 'overwrite' && !isGenerated(file));
  const labsAtRisk = losesEdits ? addedLabs : [];
  return [
    ...steps
      .filter(({ action }) => action === 'keep')
      .flatMap((step) => [...formatKeptFile(step, copiesDir), '']),
    ...steps
      .filter(({ action }) => action === 'overwrite')
      .flatMap(({ file }) => [
        `${file} was replaced with the course's version. Your version:`,
        `  ${copiesDir}/yours/${file}`,
        '',
      ]),
    ...labsAtRisk.map((lab) => `${lab} may not work until you repeat your edits in those files.`),
    ...steps
      .filter(({ action }) => action === 'merge')
      .map(({ file }) => `${file} now has both your edits and the course's changes.`),
    ...steps.flatMap((step) => formatInstructorEdit(step, copiesDir)),
    // Only a workspace that `init` created has this file. A clone of the course doesn't.
    ...(pathExists(RECORD_FILE) ? steps.flatMap(formatRemovals) : []),
    ...steps.filter(isChangedAssignment).map(({ file }) => `Changed assignment: ${file}`),
    before === after
      ? `Updated within version ${after}: ${formatCounts(steps)}`
      : `Updated from ${before} to ${after}: ${formatCounts(steps)}`,
    ...[...updatedLabs]
      .filter((folder) => !pathExists(folder))
      .map((folder) => `New lab: ${folder}/README.md`),
    canChangeScores || labsAtRisk.length > 0
      ? 'Scores can change: the tests, or the code that runs them, are different. Grade again.'
      : 'Scores do not change: the labs that you already had are graded as before.',
    ...(Number.parseInt(after) > Number.parseInt(before)
      ? ['This is a new major version. Read "What you must do" in the course\'s CHANGELOG.md.']
      : []),
  ];
}
