/** Reads the worked answers. Each one changes the program that the previous one left. */
import path from 'node:path';
import type { Lab, Part } from '../../kit/manifest.ts';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { UsageError } from '../../util/usage-error.ts';
import { hasSolution, readCourseSources } from '../../course/course-sources.ts';
import { findSkeleton, listReleasedTexts, readGivenFile } from '../../course/skeletons.ts';
import { solutionFolder } from '../../course/paths.ts';
import { applyPage, listDiffBlocks, parseAnswerPage, type AnswerPage } from './answer-page.ts';

/** What one answer covers: a step, or the whole of a part that stands alone. */
export type AnswerTopic = {
  /** The ID of the step or part. */
  readonly id: string;
  readonly title: string;
  readonly part: Part;
  readonly steps: readonly string[];
  /** The page's path, relative to the course. */
  readonly source: string;
};

export type Answer = AnswerTopic & { readonly page: AnswerPage };

/** The contents of a lab's files, by name. */
export type ProgramFiles = ReadonlyMap<string, string>;

export const listAnswerTopics = (lab: Lab): AnswerTopic[] =>
  lab.parts.flatMap((part) =>
    (part.independent ? [part] : part.steps).map(({ id, title }) => ({
      id,
      title,
      part,
      steps: part.independent ? part.steps.map((step) => step.id) : [id],
      source: `solutions/${lab.folder}/steps/${id.toLowerCase()}.md`,
    })),
  );

/** Returns a lab's answers in order. A lab without its solution has none. */
export function readAnswers(lab: Lab): Answer[] {
  if (!hasSolution(lab)) return [];
  const texts = readCourseSources(path.join(solutionFolder(lab), 'steps'));
  return listAnswerTopics(lab).flatMap((topic) => {
    const text = texts.get(path.basename(topic.source));
    return text === undefined ? [] : { ...topic, page: parseAnswerPage(normalizeLineEnds(text)) };
  });
}

/** Returns a file's text before the first answer and after each one, or the answer that failed. */
function applyAnswers(answers: readonly Answer[], file: string, start: string): string[] | Answer {
  const texts = [start];
  for (const answer of answers) {
    const text = applyPage(answer.page, file, texts.at(-1) ?? '');
    if (text === undefined) return answer;
    texts.push(text);
  }
  return texts;
}

/** If a skeleton has changed since the answers were written, starts from its archived text. */
function buildVersions(lab: Lab, answers: readonly Answer[], file: string): string[] {
  const skeleton = `labs/${lab.folder}/${file}`;
  const current = applyAnswers(answers, file, findSkeleton(skeleton) ?? '');
  if (Array.isArray(current)) return current;
  for (const start of listReleasedTexts(skeleton).toReversed()) {
    const versions = applyAnswers(answers, file, start);
    if (Array.isArray(versions)) return versions;
  }
  throw new UsageError(
    `${current.source} doesn't apply to ${file}. Restore that page and the earlier ones`,
  );
}

/**
 * Returns the files that a student writes: first the skeletons, and then the program after each
 * answer.
 */
export function buildPrograms(
  lab: Lab,
  answers: readonly Answer[] = readAnswers(lab),
): ProgramFiles[] {
  const changed = answers.flatMap(({ page }) => listDiffBlocks(page).map(({ file }) => file));
  const programs = Array.from({ length: answers.length + 1 }, () => new Map<string, string>());
  for (const file of new Set([...lab.parts.flatMap(({ files }) => files), ...changed]))
    for (const [index, text] of buildVersions(lab, answers, file).entries())
      if (text !== '') programs[index]?.set(file, text);
  return programs;
}

/** Returns the files that a student writes, as they are after the answer with this ID. */
export function buildProgramAfter(lab: Lab, id: string): ProgramFiles {
  const answers = readAnswers(lab);
  const program = buildPrograms(lab, answers).find((_, index) => answers[index - 1]?.id === id);
  if (!program) throw new Error(`${lab.id} has no answer for ${id}`);
  return program;
}

export const readGivenFiles = (lab: Lab): ProgramFiles =>
  new Map(lab.given.map((name) => [name, readGivenFile(`labs/${lab.folder}/${name}`)]));
