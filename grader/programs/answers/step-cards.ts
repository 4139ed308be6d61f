/** Reads what the assignment, skeletons and worked answers say about each step, for the report. */
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';
import { listDiffBlocks } from './answer-page.ts';
import { readAnswers } from './answers.ts';
import { readPlainFile } from '../../util/plain-file.ts';
import { findSkeleton } from '../../course/skeletons.ts';
import { labFolder } from '../../course/paths.ts';
import { countTodos } from '../../engine/parent/submission/count-todos.ts';

/** The texts are empty if the assignment's table has no row for the step. */
export type StepCard = {
  readonly task: string;
  /** What a program does once it passes the step. */
  readonly outcome: string;
  /** The anchor of the step's section, or else of its part's. */
  readonly anchor: string;
  /** The files that the step's worked answer changes, if it has one. Some steps need no code. */
  readonly files: readonly string[] | undefined;
  /** For each of the step's `todo` calls in the skeletons, the name of its file. */
  readonly todoFiles: readonly string[];
};

/** Keyed by step ID. */
export type StepCards = Readonly<Record<string, StepCard>>;

const toPlainText = (markdown: string): string =>
  markdown.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1').replaceAll(/[`*]/g, '');

/** Converts a heading to the anchor that links use for it. */
export const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');

function findAnchor(assignment: string, name: string): string | undefined {
  const [, heading] = new RegExp(`^#+ (${name}: .*)`, 'm').exec(assignment) ?? [];
  return heading && toAnchor(heading);
}

/** Reads a row such as "| A1 | TASK | `npm run grade lab1a1` passes: OUTCOME. |". */
function describeStep(assignment: string, id: string) {
  const row = new RegExp(`^\\| ${id} \\| (.*) \\| .npm run grade \\w+. passes: (.*?\\.) `, 'm');
  const [, task = '', outcome = ''] = row.exec(assignment) ?? [];
  const anchor =
    findAnchor(assignment, `Step ${id}`) ?? findAnchor(assignment, `Part ${id.charAt(0)}`) ?? '';
  return { task: toPlainText(task), outcome: toPlainText(outcome), anchor };
}

function readAnswerFiles(lab: Lab): ReadonlyMap<string, readonly string[]> {
  try {
    return new Map(
      readAnswers(lab).map(({ id, page }) => [
        id,
        [...new Set(listDiffBlocks(page).map(({ file }) => file))],
      ]),
    );
  } catch {
    // A damaged answer mustn't stop a grading run.
    return new Map();
  }
}

export function readStepCards(lab: Lab): StepCards {
  const { text: assignment = '' } = readPlainFile(path.join(labFolder(lab), 'README.md'));
  const answerFiles = readAnswerFiles(lab);
  const skeletons = [...new Set(lab.parts.flatMap(({ files }) => files))].map((name) => ({
    name,
    text: findSkeleton(`labs/${lab.folder}/${name}`) ?? '',
  }));
  const createCard = (id: string): StepCard => ({
    ...describeStep(assignment, id),
    files: answerFiles.get(id),
    todoFiles: skeletons.flatMap(({ name, text }) =>
      Array<string>(countTodos(text, id)).fill(name),
    ),
  });
  return Object.fromEntries(
    lab.parts.flatMap(({ steps }) => steps.map(({ id }) => [id, createCard(id)])),
  );
}
