/** Finds scenarios that a student can't pass yet when they have finished the scenario's step. */
import path from 'node:path';
import { writeAnswerCopy } from '../programs/answers/answer-copy.ts';
import { readAnswers, type Answer } from '../programs/answers/answers.ts';
import { buildAnswerFiles, nameAnswer } from '../programs/answers/find-answer.ts';
import { finishGrade, grade, type SuitePool } from '../engine/parent/grade.ts';
import type { GradedScenario } from '../engine/parent/score/score.ts';
import { brokenRule, explainFailure } from './explain-failure.ts';
import type { CustomSuite } from './load-suite.ts';

function describeRejection(folder: string, { id }: Answer, row: GradedScenario): string {
  const [step] = row.steps;
  return [
    `${row.id} rejects the worked answer for ${id} (${brokenRule(row)}), so it would fail ` +
      `students who have finished step ${step}. ` +
      'If it needs a later step, put that one first in steps.',
    ...explainFailure(folder, row),
  ].join('\n');
}

async function checkAnswer(
  { lab, baseLab, folder }: CustomSuite,
  answer: Answer,
  only: readonly string[],
  pool: SuitePool,
): Promise<string[]> {
  const describeSkip = (reason: string): string[] => [
    `The worked answer for ${answer.id} couldn't be run on ${only.join(', ')}: ${reason}`,
  ];
  let copy: string;
  try {
    // The copy stays, because a replay command needs it.
    copy = writeAnswerCopy(baseLab, nameAnswer(baseLab, answer), buildAnswerFiles(baseLab, answer));
  } catch (error) {
    return describeSkip((error as Error).message);
  }
  const base = lab.lower.length > 0 && ({ base: 'solution' } as const);
  const options = { target: { lab }, entry: path.join(copy, 'index.ts'), only, ...base };
  const { rows, buildErrors } = await finishGrade(grade(options, pool));
  if (buildErrors) return describeSkip(buildErrors.join(' '));
  return rows
    .filter(({ verdict, unclaimed }) => verdict !== 'pass' && !unclaimed)
    .map((row) => describeRejection(folder, answer, row));
}

/**
 * Runs each of these scenarios on the worked answer for its first step, if the course has one.
 * @returns an error message for each failure
 */
export async function checkWorkedAnswers(
  suite: CustomSuite,
  ids: readonly string[],
  pool: SuitePool,
): Promise<string[]> {
  // A suite with its own reference solutions has changed the assignment.
  if (suite.manifest.references.length > 0) return [];
  const errors: string[] = [];
  for (const answer of readAnswers(suite.baseLab)) {
    const only = suite.entries
      .filter(({ id, scenario }) => ids.includes(id) && answer.steps.includes(scenario.steps[0]))
      .map(({ id }) => id);
    if (only.length > 0) errors.push(...(await checkAnswer(suite, answer, only, pool)));
  }
  return errors;
}
