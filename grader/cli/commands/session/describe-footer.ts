/** Says what the student can do now. */
import type { GradeTarget } from '../../../kit/manifest.ts';
import type { Move } from './route.ts';
import type { Footer } from './session-screen.ts';

export type Choices = {
  readonly target: GradeTarget;
  readonly move: Move | undefined;
  readonly hasStepKeys: boolean;
  readonly hasAnswer: boolean;
  /** Whether there is a failing run to open. */
  readonly hasRun: boolean;
};

function describeMove(move: Move, from: GradeTarget): string {
  if ('labs' in move) return 'Press n to choose another lab.';
  const { lab, part, step } = move.target;
  const labName = `Lab ${lab.id.slice(3)}`;
  if (step === undefined) return `Press n to check all of ${part ? `part ${part.id}` : labName}.`;
  const stepName = `step ${step} (${part?.steps.find(({ id }) => id === step)?.title})`;
  if (move.isBack) return `Press n to go back to ${stepName}.`;
  return lab.id === from.lab.id
    ? `Press n for ${stepName}.`
    : `Press n for ${labName}, ${lab.title}.`;
}

/** In a narrow window, these keys go unlisted, in this order. They still work. */
const MINOR_KEYS = ['w journal', 'r run', 't task', 's solution'];

function listKeys(choices: Choices, width: number): string {
  const { target, move, hasStepKeys, hasAnswer, hasRun } = choices;
  let keys = [
    move && 'n next',
    'r run',
    hasStepKeys && target.step && 't task',
    'h hint',
    hasRun && 'o open the run',
    hasAnswer && 's solution',
    hasStepKeys && 'l list',
    'w journal',
    'q quit',
  ].flatMap((key) => key || []);
  for (const minor of MINOR_KEYS)
    if (keys.join('  ').length >= width) keys = keys.filter((key) => key !== minor);
  return keys.join('  ');
}

export function describeFooter(choices: Choices, width: number): Footer {
  const { target, move } = choices;
  const subject = target.step ? `step ${target.step}` : 'again';
  return {
    offer: move && describeMove(move, target),
    keys: listKeys(choices, width),
    reminder: `Each save grades ${subject}. Commands need a second terminal.`,
  };
}
