/** Provokes a message of `class`, follows its advice, and checks which grades have changed. */
import fs from 'node:fs';
import { expect } from 'vitest';
import { restoreCommand } from '../../../cli/commands/class/restore.ts';
import { captureOutput } from '../capture-output.ts';
import { startCanvasTerm } from './canvas-term.ts';
import { gradeWithStubSuite, stubSuite } from './stub-suites.ts';
import { writeFiles } from './try-class.ts';

const QUIZ = { ada: '9.00', dee: 'EX' };
const NAMES = ['ada', 'bert', 'cy', 'dee'];

/** Starts a term in which TAs have given Ada a zero and Bert 50. Neither may change by accident. */
export async function startWithManualGrades() {
  const term = await startCanvasTerm();
  Object.assign(term.cells, { ada: '0', bert: '50' });
  Object.assign(term.book.add('Quiz').cells, QUIZ);
  const codes = [(await term.grade()).code, (await term.grade()).code];
  expect([codes, term.grades]).toEqual([[1, 0], '0,50,56,']);
  return term;
}

export async function restore(term, name = 'before') {
  const { lines } = await captureOutput(() => restoreCommand([`${term.top}/grades.${name}.csv`]));
  return { said: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

export const remove = (term, name) => fs.rmSync(`${term.top}/${name}`);

/** Accepts the question that a run asks once, such as whether to keep the manual grades. */
export async function gradeTwice(term, flags) {
  await term.grade(flags);
  return term.grade(flags);
}

export const STUB = { runTasks: gradeWithStubSuite };
export const withSuite = (term, folder = 'tests') => ({ ...STUB, suites: `${term.top}/${folder}` });

/** Regrades the lab with a suite, which makes Cy's late work worth 136. */
export async function useSuite(term) {
  writeFiles(term.top, stubSuite('tests', 'lab1', 1));
  await gradeTwice(term, withSuite(term));
  expect(term.grades).toBe('0,50,136,');
}

/**
 * `provoke` returns the output with the `message`, whose group captures what following the advice
 * may change: some students, or the lab's computed scores. After `follow`, the platform has the
 * `grades`, which by default are those that the term started with.
 * @returns the students whose grades have changed, and those that the message accounts for
 */
export async function followAdvice({ provoke, message, follow, grades = '0,50,56,' }) {
  const term = await startWithManualGrades();
  const { said } = await provoke(term);
  expect(said).toMatch(message);
  const named = message.exec(said).slice(1).join().toLowerCase();
  const before = term.grades.split(',');

  const result = await follow(term);
  expect([result.code, term.grades], result.said).toEqual([0, grades]);
  expect(term.book.columns[1].cells).toEqual(QUIZ);
  const changed = NAMES.filter((_, i) => term.grades.split(',')[i] !== before[i]);
  // A message that names the whole lab doesn't cover Ada's and Bert's manual grades.
  const expected = /^(lab1|"lab 1.*")$/.test(named)
    ? changed.filter((student) => ['cy', 'dee'].includes(student))
    : NAMES.filter((student) => named.split(/\W/).includes(student));
  return { changed, expected };
}

/** Checks that each set of flags stops a run with its message, and that the ledger is unchanged. */
export async function expectUsageErrors(term, errors) {
  const readLedger = () => fs.readFileSync(`${term.top}/grades.ledger.json`, 'utf8');
  const ledger = readLedger();
  for (const [flags, message] of errors)
    expect(await term.grade(flags)).toEqual({ code: 2, said: expect.stringMatching(message) });
  expect(readLedger()).toBe(ledger);
}
