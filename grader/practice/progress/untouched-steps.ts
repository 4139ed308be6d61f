/** Guesses from a student's files and history which steps they haven't worked on. */
import type { Lab, Part } from '../../kit/manifest.ts';
import { countTodos } from '../../engine/parent/submission/count-todos.ts';
import { fingerprintCode } from './fingerprint-code.ts';
import type { StepCards } from '../../programs/answers/step-cards.ts';
import { listSteps, type UntouchedSteps } from '../../engine/parent/score/unstarted-step.ts';

/** For each step, the fingerprint of the code with which the student reached it. */
export type StepStarts = ReadonlyMap<string, string>;

/** What is known before grading. */
export type StartEvidence = {
  readonly cards: StepCards;
  /** The student's files for the lab, without the given ones. */
  readonly files: ReadonlyMap<string, string>;
  /** The steps that were complete at some point. */
  readonly record: ReadonlyMap<string, 'complete' | 'broken'>;
  readonly starts: StepStarts;
};

/** Lists the steps on which the student's history shows no work. */
function listStepsWithoutHistory(lab: Lab, evidence: StartEvidence): string[] {
  const { cards, files, record, starts } = evidence;
  const steps = listSteps(lab);
  const fingerprint = fingerprintCode(files);
  return steps.filter((step, index) => {
    const previous = steps[index - 1];
    if (previous === undefined || record.has(step) || cards[step]?.files?.length === 0)
      return false;
    // If the previous step has passed before, any change to the code since then is work.
    return !record.has(previous) || starts.get(step) === fingerprint;
  });
}

function hasRemovedTodo(step: string, { cards, files }: StartEvidence): boolean {
  const left = [...files.values()].reduce((sum, text) => sum + countTodos(text, step), 0);
  return left < (cards[step]?.todoFiles.length ?? 0);
}

/**
 * Lists a part's steps whose `todo` the student has replaced with code. Deleting a file of optional
 * helpers removes `todo` calls too, but doesn't show how far the student has come.
 */
function listWrittenSteps({ steps }: Part, evidence: StartEvidence): string[] {
  const kept = [...evidence.files].flatMap(([file, text]) =>
    text.trim() === '' ? [] : file.split(/[\\/]/).slice(-1),
  );
  const hasKeptFiles = (step: string): boolean =>
    evidence.cards[step]?.todoFiles.every((name) => kept.includes(name)) ?? false;
  return steps.map(({ id }) => id).filter((id) => hasRemovedTodo(id, evidence) && hasKeptFiles(id));
}

export function findUntouchedSteps(lab: Lab, evidence: StartEvidence): UntouchedSteps {
  // A student who has written a later step is past this one, even if it never had a `todo`.
  const lastWritten = lab.parts
    .filter(({ challenge, independent }) => !challenge && !independent)
    .flatMap((part) => listWrittenSteps(part, evidence))
    .at(-1);
  const steps = listStepsWithoutHistory(lab, evidence).filter(
    (step) => step > (lastWritten ?? '') && !hasRemovedTodo(step, evidence),
  );

  // A challenge that can fail unstarted extends the required code, so a rewrite drops its `todo`.
  const startedChallenges = lab.parts
    .filter(({ challenge, canFailUnstarted }) => challenge && !canFailUnstarted)
    .filter((part) => listWrittenSteps(part, evidence).length > 0)
    .map(({ id }) => id);
  return { steps, startedChallenges, record: evidence.record };
}

/**
 * Lists the starts to record after a grading run: those of the new steps that it has reached.
 * @param recordAfter the steps that have been complete, including in this run
 */
export function listNewStarts(
  lab: Lab,
  evidence: StartEvidence,
  recordAfter: ReadonlyMap<string, unknown>,
): StepStarts {
  const steps = listSteps(lab);
  const reached = listStepsWithoutHistory(lab, evidence).filter((step) =>
    recordAfter.has(steps[steps.indexOf(step) - 1] ?? ''),
  );
  return new Map(reached.map((step) => [step, fingerprintCode(evidence.files)]));
}
