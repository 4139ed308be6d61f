import path from 'node:path';
import { readCourseSources } from '../../course/course-sources.ts';
import { displayPath, solutionFolder } from '../../course/paths.ts';
import {
  gradePuzzle,
  listPuzzleNames,
  listPuzzles,
  createPuzzleCopy,
  readSolvedPuzzles,
  recordSolvedPuzzle,
  type NamedPuzzle,
} from '../../practice/puzzles/puzzles.ts';
import { findPartsToPass } from '../../practice/puzzles/shown-files.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { readStepRecord, type StepRecord } from '../../practice/saved/step-record.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { GradeTarget } from '../../kit/manifest.ts';
import type { Lab, Part } from '../../labs/index.ts';
import { firstFailureScreen } from '../../formats/text/failure-screen.ts';
import { readTarget } from '../args/targets.ts';
import { detectStyle, wrapText, type TerminalStyle } from '../../formats/text/terminal-style.ts';
import { createPrinter } from '../terminal/printer.ts';
import { isPassed } from '../../engine/parent/score/part-state.ts';
import type { CommandLine } from '../declarations/index.ts';
import { choosePuzzleParts, findPassedParts } from '../../practice/puzzles/puzzle-parts.ts';

/**
 * The most puzzles to offer for a lab or part. Each required part of Lab 3 offers this many,
 * counting the puzzles that it takes from earlier parts.
 */
export const MAX_PUZZLES = 10;

/** Explains which parts the student must pass to unlock the puzzles. */
function describePartsToPass(target: GradeTarget, record: StepRecord): string {
  const { lab, part = lab.parts[0] } = target;
  if (!target.part && part?.independent)
    return (
      `These programs would give away the solution to Lab ${lab.id.slice(3)}. Pass all steps ` +
      `of any part first. To see your progress, run: npm run grade ${lab.id}`
    );
  const missing = part ? findPartsToPass(lab, findPassedParts(target, record), part) : [];
  const names = new Intl.ListFormat('en').format(missing.map(({ id }) => id));
  const [parts, them] = missing.length === 1 ? ['part', 'it'] : ['parts', 'them'];
  return (
    `These programs would give away the solution to ${parts} ${names} of Lab ` +
    `${lab.id.slice(3)}. Pass ${them} first. To see your progress, run: npm run grade ${lab.id}`
  );
}

type ChosenPuzzle = {
  readonly target: GradeTarget;
  readonly puzzle: NamedPuzzle;
  readonly number: number;
  readonly of: number;
};

/**
 * Returns the first independent part with an unsolved puzzle, or else the first independent part.
 *
 * Students can pass independent parts in any order, so puzzles are numbered per part. With shared
 * numbering, passing a part could renumber a puzzle that the student is working on.
 */
async function chooseIndependentPart(lab: Lab, parts: readonly Part[]): Promise<Part | undefined> {
  const solved = readSolvedPuzzles(lab);
  const independent = parts.filter((part) => part.independent);
  for (const part of independent)
    if ((await listPuzzles(lab, [part])).some(({ name }) => !solved.has(name))) return part;
  return independent[0];
}

/** Selects a puzzle by number, defaulting to the first unsolved one. @throws UsageError */
async function choosePuzzle(target: GradeTarget, typed?: string): Promise<ChosenPuzzle> {
  const { lab } = target;
  if (listPuzzleNames(lab).length === 0) throw new UsageError(`${lab.id} has no puzzles.`);
  if (readCourseSources(solutionFolder(lab)).size === 0)
    throw new UsageError('Puzzles show parts of the solution, which your instructor has left out.');
  const record = readStepRecord(lab.id);
  const parts = choosePuzzleParts(target, record);
  if (parts.length === 0) throw new UsageError(describePartsToPass(target, record));
  const part = target.part ? undefined : await chooseIndependentPart(lab, parts);
  if (part) return choosePuzzle({ lab, part }, typed);
  const puzzles = (await listPuzzles(lab, parts)).slice(0, MAX_PUZZLES);
  const solved = readSolvedPuzzles(lab);
  const open = puzzles.findIndex(({ name }) => !solved.has(name));
  const number = typed === undefined ? Math.max(open, 0) + 1 : Number(typed);
  const puzzle = puzzles[number - 1];
  if (!puzzle)
    throw new UsageError(`The programs are numbered 1 to ${puzzles.length}, not ${typed}.`);
  return { target, puzzle, number, of: puzzles.length };
}

/** Whether a guess such as `server.ts:160` is one of the buggy lines. @throws UsageError */
export function isBuggyLine(typed: string, { place }: Pick<NamedPuzzle, 'place'>): boolean {
  const [, file = '', line = ''] = /^(.*):(\d+)$/.exec(typed) ?? [];
  if (file === '')
    throw new UsageError('--line needs a file name and a line number, such as server.ts:160.');
  const at = Number(line);
  return path.basename(file) === place.file && at >= place.first && at <= place.last;
}

function celebrate(chosen: ChosenPuzzle, style: TerminalStyle): 0 {
  const { target, puzzle, number, of } = chosen;
  const { lab } = target;
  recordSolvedPuzzle(lab, puzzle);
  const { file, first, last } = puzzle.place;
  const lines = first === last ? `line ${first}` : `lines ${first} to ${last}`;
  const print = createPrinter(style);
  print(
    style.green(`✓ You found the bug in program ${number} of ${of}.`),
    ...wrapText(`The bug is in ${file}, ${lines}: ${puzzle.declaration.mistake}`, style.width),
    '',
    'The reference solution has:',
    ...puzzle.original.split('\n').map(style.dim),
  );
  return 0;
}

/**
 * `npm run fix lab3 [3]` starts a debugging puzzle. The student gets a program with one bug, and
 * uses the grader's report to find it.
 */
export async function fixCommand({ words, flags }: CommandLine<'fix'>): Promise<number> {
  const target = readTarget('fix', words.slice(0, 1));
  const { lab } = target;
  const [, number, ...others] = words;
  if (others.length > 0 || (number !== undefined && !/^\d+$/.test(number)))
    throw new UsageError(`Put one number after the lab, for example: npm run fix ${words[0]} 3`);
  const chosen = await choosePuzzle(target, number);
  const style = detectStyle();
  const print = createPrinter(style);
  if (flags.line !== undefined) {
    if (isBuggyLine(flags.line, chosen.puzzle)) return celebrate(chosen, style);
    print(`No, the bug isn't at ${flags.line}. Take another look at the proof in the report.`);
    return 1;
  }
  const { part } = chosen.target;
  const name = part?.independent ? lab.id + part.id.toLowerCase() : (words[0] ?? lab.id);
  const folder = await createPuzzleCopy(name, `${chosen.number}`, chosen.puzzle);
  const kit = await loadKit(lab.id);
  const result = await gradePuzzle(lab, kit, folder, chosen.puzzle);
  if (!result.buildErrors && result.rows.every(isPassed)) return celebrate(chosen, style);
  const again = `npm run fix ${name} ${chosen.number}`;
  const task = `The program in ${displayPath(folder)} has one bug.`;
  const closing = [
    '',
    ...wrapText(`${task} Fix it there, then run: ${again}`, style.width),
    `Or identify the line: ${again} -- --line FILE:LINE`,
  ];
  print(
    style.bold(`Lab ${lab.id.slice(3)}  ${lab.title}  program ${chosen.number} of ${chosen.of}`),
    ...firstFailureScreen(result, kit, style, { closing }),
  );
  return 1;
}
