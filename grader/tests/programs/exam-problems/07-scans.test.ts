import { expect, test } from 'vitest';
import { checkStore } from '#harness';
import { listInterleavings, listSequences, listSubsets } from './enumerate.ts';
import { formatTuple, formatVerdict, parseNumbers, readProblem } from './read-problem.ts';

const { question, answer } = readProblem(7);
const KEYS = ['x', 'y', 'z'];

const parseStates = (text: string): number[][] => text.split(') (').map(parseNumbers);

/**
 * Checks whether a scan is atomic, by modeling the whole store as one register. Each state is a
 * put, and the scan is a get that overlaps all the puts.
 */
function isAtomic(states: number[][], result: number[]): boolean {
  const puts = states.map((state, i) => ({
    client: 'writer',
    call: i,
    return: i,
    operation: { op: 'put', key: 'all', value: String(state) } as const,
  }));
  const get = {
    client: 'reader',
    call: 0,
    return: states.length,
    operation: { op: 'get', key: 'all' } as const,
    answer: String(result),
  };
  return checkStore([...puts, get]).status === 'yes';
}

/**
 * Returns the scan's result if the scan succeeds but isn't atomic, and undefined otherwise. Values
 * double as version numbers.
 */
function findAnomaly(steps: string[]): string | undefined {
  const states = [[0, 0, 0]];
  const result: number[] = [];
  for (const step of steps) {
    const state = states[states.length - 1];
    const key = KEYS.indexOf(step);
    if (key < 0) states.push(state.map((value, i) => value + Number(step.includes(KEYS[i]))));
    else if ((result[key] ??= state[key]) !== state[key]) return undefined;
  }
  return isAtomic(states, result) ? undefined : formatTuple(result);
}

/** Tries every transaction at every point of the scan. */
const isSafe = (gets: string[]): boolean =>
  listSubsets(KEYS).every((keys) =>
    listInterleavings([gets, [`[${keys.join('')}]`]]).every((run) => !findAnomaly(run)),
  );

test('(a) the results that are not atomic', () => {
  const states = parseStates(question.a.inlineCode[0]);
  const results = states.flatMap(([x], i) => states.slice(i).map(([, y]) => [x, y]));
  expect(parseStates(answer.a.bold[0])).toEqual(results.filter((one) => !isAtomic(states, one)));
});

test('(b) equal values hide a change', () => {
  const states = parseStates(answer.b.inlineCode[0]);
  const total = question.b.number(/y = (\d+)/);
  for (const [x, y] of states) expect(x + y).toBe(total);
  const [x, y, ...again] = question.b.inlineCode[0]
    .split(' ')
    .map((key, i) => states[i][KEYS.indexOf(key)]);
  expect(again).toEqual([x, y]);
  expect(answer.b.bold).toEqual([x + y === total ? 'No' : 'Yes', formatTuple([x, y])]);
});

test('(c) the verdicts and their runs', () => {
  expect(answer.c.rows.map(([gets]) => gets)).toEqual(question.c.inlineCode);
  for (const [gets, verdict, run, result] of answer.c.rows) {
    expect(verdict, gets).toBe(formatVerdict(isSafe(gets.split(' '))));
    if (verdict === 'yes') continue;
    expect(run.replaceAll(/\[\w+\] /g, '')).toBe(gets);
    expect(findAnomaly(run.split(' '))).toBe(result);
  }
});

test('(d) the shortest sequence for three keys', () => {
  const shortest = [3, 4, 5, 6].find((length) =>
    listSequences(KEYS, length).some((gets) => new Set(gets).size === 3 && isSafe(gets)),
  );
  expect(answer.d.number(/\*\*(\d)n/) * 3 - answer.d.number(/− (\d)\*\*/)).toBe(shortest);
});
