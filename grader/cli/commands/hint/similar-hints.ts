import { findSimilarMistakes, SIMILAR_HINT } from '../../../practice/progress/similar-mistakes.ts';
import { readKnownMistakes } from '../../../practice/puzzles/known-mistakes.ts';
import { readSolvedPuzzles } from '../../../practice/puzzles/puzzles.ts';
import { readStepRecord } from '../../../practice/saved/step-record.ts';
import type { StepTopic } from './hint-topic.ts';
import type { Hint } from './step-hints.ts';

/** Returns a hint that lists known bugs with similar failures, if any can be revealed. */
export async function findSimilarHints({ lab, step, scenario, rows }: StepTopic): Promise<Hint[]> {
  if (scenario === undefined || rows === undefined) return [];
  const mistakes = findSimilarMistakes(await readKnownMistakes(lab), {
    lab,
    rows: rows.map((row) => ({ ...row, rule: row.failure?.rule })),
    scenario,
    step,
    completedSteps: [...readStepRecord(lab.id).keys()],
    solvedPuzzles: readSolvedPuzzles(lab),
  });
  if (mistakes.length === 0) return [];
  const { title, opening, warning } = SIMILAR_HINT;
  return [{ title, paragraphs: [opening, ...mistakes.map((one) => `- ${one}`), warning] }];
}
