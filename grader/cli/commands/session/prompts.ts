/** The questions that a session asks: for a lab, for a step, and for a journal entry. */
import { JOURNAL } from '../../../course/paths.ts';
import { hasPassed, type StepStatus } from '../../../engine/parent/score/lab-status.ts';
import { truncateLine } from '../../../formats/text/grade-lines.ts';
import { wrapText, type TerminalStyle } from '../../../formats/text/terminal-style.ts';
import type { GradeTarget, Lab, Part } from '../../../kit/manifest.ts';
import { readLabProgress, readProgress } from '../../../practice/read-progress.ts';
import { parseTarget } from '../../args/targets.ts';
import type { Keyboard } from '../../terminal/keyboard.ts';
import { writeInJournal } from '../journal/journal-file.ts';
import type { SessionScreen } from './session-screen.ts';

export type Terminal = { readonly keyboard: Keyboard; readonly screen: SessionScreen };

/** @returns the trimmed answer, which is empty if the student presses Esc */
async function ask({ keyboard, screen }: Terminal, question: string): Promise<string> {
  const showEnd = (text: string): void => {
    const room = screen.style.width - question.length - 2;
    screen.showPrompt(`${question} ${text.slice(-room)}`);
  };
  const typed = await keyboard.readLine(showEnd);
  screen.showPrompt();
  return typed?.trim() ?? '';
}

function formatLabChoice({ id, title, wayIn, elective }: Lab, isNewcomer: boolean): string {
  const remark = isNewcomer && wayIn ? `${wayIn.audience}?` : elective ? 'an elective' : '';
  return `  ${id.slice(3)}  ${title.padEnd(20)}${remark}`.trimEnd();
}

/** Offers a choice of labs. Returns undefined if the student presses Esc or types `q`. */
export async function askForLab(
  terminal: Terminal,
  labs: readonly Lab[],
  isNewcomer: boolean,
): Promise<Lab | undefined> {
  const heading = isNewcomer
    ? 'Where do you want to begin? None of these labs needs an earlier one.'
    : 'Which lab do you want to do next?';
  terminal.screen.print(['', heading, '', ...labs.map((lab) => formatLabChoice(lab, isNewcomer))]);
  const numbers = labs.map(({ id }) => id.slice(3)).join(', ');
  for (;;) {
    const typed = (
      await ask(terminal, `Type a number (${numbers}) and press Enter:`)
    ).toLowerCase();
    const lab = labs.find(({ id }) => [id, id.slice(3)].includes(typed));
    if (lab || typed === 'q' || (typed === '' && !isNewcomer)) return lab;
  }
}

function markStep(step: StepStatus, style: TerminalStyle): string {
  if (hasPassed(step)) return style.green('✓');
  return step.state === 'incomplete' ? '·' : style.red('✗');
}

/** Lists a lab's steps, a part to a row, and then the labs. */
function stepListLines(current: GradeTarget, style: TerminalStyle): string[] {
  const { status, points } = readLabProgress(current.lab);
  const formatStep = (step: StepStatus): string =>
    `${markStep(step, style)} ${step.id === current.step ? style.bold(`[${step.id}]`) : step.id}`;
  const formatPart = ([{ title, challenge }, steps]: [Part, StepStatus[]]): string => {
    const name = truncateLine(challenge ? `challenge: ${title}` : title, style.width / 2);
    return `  ${steps.map(formatStep).join('  ')}   ${style.dim(name)}`;
  };
  const labs = readProgress().labs.map(({ lab }) => `${lab.id} ${lab.title}`);
  return [
    '',
    style.bold(`${current.lab.title}: ${points} points`),
    ...[...Map.groupBy(status.steps, ({ part }) => part)].map(formatPart),
    ...wrapText(`Labs: ${labs.join(', ')}`, style.width),
  ];
}

/** Lists the steps, and asks for a step, a part or a lab. @throws UsageError */
export async function askForTarget(
  terminal: Terminal,
  current: GradeTarget,
): Promise<GradeTarget | undefined> {
  terminal.screen.print(stepListLines(current, terminal.screen.style));
  const typed = await ask(terminal, `Type a step (b2) or a lab (${current.lab.id}), or press Esc:`);
  if (typed === '') return undefined;
  if (/^[a-z]\d*$/i.test(typed)) return parseTarget(current.lab.id + typed);
  return parseTarget(/^\d/.test(typed) ? `lab${typed}` : typed);
}

/** @throws UsageError */
export async function askForJournalEntry(terminal: Terminal): Promise<void> {
  const sentence = await ask(terminal, 'Journal entry (Esc cancels):');
  if (sentence === '') return;
  writeInJournal(sentence);
  terminal.screen.print(['', `Saved to ${JOURNAL}.`]);
}
