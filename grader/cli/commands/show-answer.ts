import fs from 'node:fs';
import path from 'node:path';
import { writeAnswerCopy } from '../../programs/answers/answer-copy.ts';
import { describeHiddenImports } from '../../programs/answers/answer-page.ts';
import { readAnswers, type Answer, type ProgramFiles } from '../../programs/answers/answers.ts';
import {
  buildAnswerFiles,
  findAnswer,
  formatAnswerCommand,
  nameAnswer,
} from '../../programs/answers/find-answer.ts';
import { buildFinishedProgram } from '../../programs/answers/last-answer.ts';
import { quoteForShell } from '../../util/quote-for-shell.ts';
import { UsageError } from '../../util/usage-error.ts';
import { ANSWERS_FOLDER, displayPath, labFolder, ROOT, WORKSPACE } from '../../course/paths.ts';
import { describeWriteError } from '../../util/write-errors.ts';
import { answerLines } from '../../formats/text/answer-lines.ts';
import { detectStyle, wrapText, type TerminalStyle } from '../../formats/text/terminal-style.ts';
import type { GradeTarget, Lab } from '../../kit/manifest.ts';
import { toTypedPath } from '../args/typed-path.ts';
import { createPrinter } from '../terminal/printer.ts';

export const NO_ANSWER = 'Your instructor has left this worked answer out of the course.';

/** Finds a link's file in the workspace, which has its own notes, or else in the course. */
function resolveLink({ source }: Answer, href: string): string {
  if (URL.canParse(href)) return href;
  const [written = ''] = href.split('#');
  const target = path.join(source, '..', written);
  const top = fs.existsSync(path.join(WORKSPACE, target)) ? WORKSPACE : ROOT;
  return toTypedPath(path.join(top, target)) + href.slice(written.length);
}

/** Git is the only diff tool that students have on every system. */
function formatCompareCommand(lab: Lab, folder: string, onlyFile = ''): string {
  const paths = [labFolder(lab), folder].map((top) =>
    quoteForShell(toTypedPath(path.join(top, onlyFile))),
  );
  // The filter hides the files that only the lab has, such as its assignment and tests.
  return `git diff --no-index ${onlyFile ? '' : '--diff-filter=AM '}${paths.join(' ')}`;
}

type Offer = {
  /** The name of the copy's folder, and of what to grade, such as `lab3b2`. */
  readonly name: string;
  readonly files: ProgramFiles;
  /** What the message calls the program. */
  readonly subject: string;
  /** The one file to compare, if the others belong to different parts. */
  readonly onlyFile?: string | undefined;
  /** Lines to print after the commands. */
  readonly more?: readonly string[];
};

/** Writes a program, and returns the lines that say what to do with it. */
function offerProgram(lab: Lab, offer: Offer, style: TerminalStyle): string[] {
  const { name, files, subject, onlyFile, more = [] } = offer;
  const wrap = (text: string): string[] => wrapText(text, style.width);
  let folder: string;
  try {
    folder = writeAnswerCopy(lab, name, files);
  } catch (error) {
    return wrap(
      `The program cannot be written to ${displayPath(ANSWERS_FOLDER)}: ` +
        `${describeWriteError(error)}. Then run this command again.`,
    ).map(style.yellow);
  }
  const kept =
    `Your earlier copy, ${displayPath(ANSWERS_FOLDER)}/${name}, has been edited or is from an ` +
    'older version of the course. It was left unchanged.';
  return [
    ...wrap(`${subject} is in ${displayPath(folder)}.`),
    ...(path.basename(folder) === name ? [] : wrap(kept).map(style.yellow)),
    '',
    'To compare your code with it:',
    `  ${formatCompareCommand(lab, folder, onlyFile)}`,
    "To grade it, which doesn't count as progress:",
    `  npm run grade ${name} -- --entry ${displayPath(folder)}`,
    ...more,
  ];
}

function createAnswerOffer(lab: Lab, answer: Answer): Offer {
  const name = nameAnswer(lab, answer);
  const { independent, files } = answer.part;
  return {
    name,
    files: buildAnswerFiles(lab, answer),
    subject: `The program ${independent ? 'for part' : 'as of step'} ${answer.id}`,
    onlyFile: independent && files.length === 1 ? files[0] : undefined,
    more: [
      'To back up your files and continue from this answer:',
      `  npm run reset ${name} -- --answer`,
    ],
  };
}

/** Writes and names the program that the answers build for a lab's required parts, if they do. */
export function showPlainProgram(lab: Lab): void {
  const required = lab.parts.filter(({ challenge }) => !challenge);
  const files = buildFinishedProgram(lab, required);
  if (!files) return;
  const style = detectStyle();
  const scope = required.length < lab.parts.length ? ', without the challenges,' : '';
  const subject = `Read this first: the plain program that the worked answers build${scope}`;
  createPrinter(style)(...offerProgram(lab, { name: lab.id, files, subject }, style), '');
}

/** Formats a worked answer, and writes its program. */
export function workedAnswerLines(lab: Lab, answer: Answer, style: TerminalStyle): string[] {
  const imports = describeHiddenImports(answer.page);
  return [
    ...answerLines(answer.page, style, (href) => resolveLink(answer, href)),
    style.bold('The whole program'),
    '',
    ...(imports === undefined ? [] : [...wrapText(imports, style.width), '']),
    ...offerProgram(lab, createAnswerOffer(lab, answer), style),
  ];
}

/** Prints a step's worked answer, or lists the answers of a part. @throws UsageError */
export function showAnswer(target: GradeTarget): void {
  const { lab, part, step } = target;
  const style = detectStyle();
  const print = createPrinter(style);
  const answer = findAnswer(target);
  if (answer) return print(...workedAnswerLines(lab, answer, style));
  const ofPart = readAnswers(lab).filter((listed) => listed.part.id === part?.id);
  if (step || ofPart.length === 0) throw new UsageError(NO_ANSWER);
  print(
    `The worked answers for part ${part?.id}, one step at a time:`,
    ...ofPart.map((listed) => `  ${formatAnswerCommand(lab, listed)}   ${style.dim(listed.title)}`),
  );
}
