import type { Play } from '../../../kit/plays.ts';
import type { PlayEdits } from './figure-engine.ts';

export type PreparedAnswers = Pick<
  Play,
  'correct' | 'answer' | 'correctIfFixed' | 'answerIfFixed'
> &
  PlayEdits;

/** How a run ended. */
export type Ending = {
  readonly violation?: { readonly rule: string; readonly text: string } | undefined;
  /** The course's ending, if the student's code breaks a rule that the play isn't about. */
  readonly expected?: Pick<Ending, 'violation'> | undefined;
};

const UNEXPECTED_BUG =
  'Your code breaks a rule in this run, so the marked choice and this answer describe the ' +
  'reference code instead. ';

/** Chooses the explanation for a run, and the choice to mark as correct, if any. */
export function chooseAnswer(
  prepared: PreparedAnswers,
  ending: Ending,
): { readonly correct?: string; readonly text: string } {
  const { correct, answer, correctIfFixed = correct, answerIfFixed = answer, edits } = prepared;
  if (edits !== undefined) return { text: edits };
  const { violation } = ending.expected ?? ending;
  const preface = ending.expected ? UNEXPECTED_BUG : '';
  return violation
    ? { correct, text: preface + answer }
    : { correct: correctIfFixed, text: preface + answerIfFixed };
}
