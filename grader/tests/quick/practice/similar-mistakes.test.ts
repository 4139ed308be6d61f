import { expect, test } from 'vitest';
import {
  findSimilarMistakes,
  type FailingProgram,
  type KnownMistake,
  type Symptom,
} from '../../../practice/progress/similar-mistakes.ts';
import { findLab } from '../../../labs/run-scenario.ts';

const row = (id: string, step: string, verdict: Symptom['verdict'], rule?: string): Symptom => ({
  id,
  steps: [step],
  verdict,
  rule,
});
const known = (
  mistake: string,
  step: string,
  rule: string,
  ...killers: [string, ...string[]]
): KnownMistake => ({
  mistake,
  step,
  rule,
  killers,
});

const PROGRAM: FailingProgram = {
  lab: findLab('lab1'),
  rows: [
    row('a', 'A1', 'pass'),
    row('b', 'B1', 'fail', 'one'),
    row('c', 'B1', 'fail', 'two'),
    row('d', 'B2', 'fail', 'one'),
    row('e', 'B3', 'not-started'),
  ],
  scenario: 'b',
  step: 'B1',
  completedSteps: [],
  solvedPuzzles: new Set(),
};
const find = (all: readonly KnownMistake[], changes: Partial<FailingProgram> = {}): string[] =>
  findSimilarMistakes(all, { ...PROGRAM, ...changes });

test('a similar bug must violate one of the same rules, and ranks last if a killer passes', () => {
  const all = [
    known('passes elsewhere', 'A1', 'one', 'b', 'a'),
    known('another scenario', 'B1', 'one', 'c'),
    known('an unbroken rule', 'B1', 'three', 'b'),
    known('the other rule', 'B1', 'two', 'b', 'c'),
    known('the same', 'B1', 'one', 'b'),
  ];
  expect(find(all)).toEqual(['the same', 'the other rule', 'passes elsewhere']);
});

test('a bug that fails a different scenario in the same way comes after the closer ones', () => {
  const rows = [...PROGRAM.rows, row('f', 'B1', 'fail', 'one')];
  const all = [
    known('fails f alike', 'B1', 'one', 'f'),
    known('fails f differently', 'B1', 'two', 'f'),
    known('fails b', 'A1', 'one', 'b'),
  ];
  expect(find(all, { rows })).toEqual(['fails b', 'fails f alike']);
  expect(find(all)).toEqual(['fails b']);
});

test('a bug from a later step is suggested only once that step is written', () => {
  const all = [known('later', 'B2', 'one', 'b'), known('unwritten', 'B3', 'one', 'b')];
  expect(find(all)).toEqual([]);
  expect(find(all, { completedSteps: ['B2'] })).toEqual(['later']);
  const rows = [...PROGRAM.rows, row('f', 'B2', 'pass'), row('g', 'B3', 'pass')];
  expect(find(all, { rows })).toEqual(['later']);
  const past = [...PROGRAM.rows, row('h', 'C1', 'pass')];
  expect(find(all, { rows: past })).toEqual([]);
  expect(find(all.slice(0, 1), { rows: past.filter(({ id }) => id !== 'e') })).toEqual(['later']);
});

test("a puzzle's answer is withheld while the puzzle is unlocked but unsolved", () => {
  const all = [{ ...known('answer', 'B1', 'one', 'b'), puzzle: 'name' }];
  const completedSteps = ['B1', 'B2', 'B3', 'B4'];
  expect(find(all, { completedSteps: ['B1'] })).toEqual(['answer']);
  expect(find(all, { completedSteps })).toEqual([]);
  expect(find(all, { completedSteps, solvedPuzzles: new Set(['name']) })).toEqual(['answer']);
});

test('no bug is suggested for a scenario that shows only its claim', () => {
  expect(find([known('any', 'B1', 'one', 'b')], { rows: [row('b', 'B1', 'fail')] })).toEqual([]);
});
