import { expect, test } from 'vitest';
import { listSequences } from './enumerate.ts';
import { readProblem } from './read-problem.ts';

const { question, answer } = readProblem(16);
const REPLICATION = question.intro.number(/takes (\d+) ms/);

type Clock = { offset: number; epsilon: number };
type Clocks = Record<string, Clock>;
type Protocol = 'original' | 'no commit wait' | 'takes c';
type Transaction = { start: number; timestamp: number; finish: number };

const CLOCKS: Clocks = Object.fromEntries(
  question.intro.rows.map(([id, offset, epsilon]) => [
    id,
    { offset: Number(offset.replace('−', '-')), epsilon: Number(epsilon) },
  ]),
);
/** A time step that is smaller than any difference between the problem's numbers. */
const TICK = 0.125;

function transact({ offset, epsilon }: Clock, start: number, protocol: Protocol): Transaction {
  const timestamp = start + offset + (protocol === 'takes c' ? 0 : epsilon);
  let finish = start + REPLICATION;
  if (protocol !== 'no commit wait') while (finish + offset - epsilon < timestamp) finish += TICK;
  return { start, timestamp, finish };
}

const isViolation = (first: Transaction, second: Transaction): boolean =>
  first.finish < second.start && first.timestamp >= second.timestamp;

/** The worst case is a second transaction that starts just after the first has finished. */
const listViolatingPairs = (protocol: Protocol, clocks = CLOCKS): string[] =>
  listSequences(Object.keys(clocks), 2)
    .filter(([a, b]) => {
      const first = transact(clocks[a], 0, protocol);
      return isViolation(first, transact(clocks[b], first.finish + TICK, protocol));
    })
    .map((pair) => pair.join(' then '));

function expectViolation(rows: string[][], protocol: Protocol): void {
  const [first, second] = rows.map(([id, ...numbers]) => {
    const transaction = transact(CLOCKS[id], Number(numbers[0]), protocol);
    expect(numbers.map(Number)).toEqual(Object.values(transaction));
    return transaction;
  });
  expect(isViolation(first, second)).toBe(true);
}

test('(a) timestamps and finishing times', () => {
  const rows = question.a.find(/on ([A-C] at (?:true time )?\d+)/).map((text) => {
    const start = Number(text.split(' ').at(-1));
    const { timestamp, finish } = transact(CLOCKS[text[0]], start, 'original');
    return [text[0], String(timestamp), String(finish)];
  });
  expect(answer.a.rows).toEqual(rows);
});

test('(c) the violations without commit wait', () => {
  expect(answer.c.bold).toEqual(listViolatingPairs('no commit wait'));
  expectViolation(answer.c.rows, 'no commit wait');
});

test('(d) a violation with the middle of the interval as the timestamp', () => {
  expect(answer.d.bold).toEqual([listViolatingPairs('takes c').length > 0 ? 'No' : 'Yes']);
  expectViolation(answer.d.rows, 'takes c');
});

test('(e) how far the faulty clock may be behind', () => {
  const listPairsAt = (behind: number): string[] =>
    listViolatingPairs('original', { ...CLOCKS, B: { ...CLOCKS.B, offset: -behind } });
  const limit = Number(answer.e.bold[0]);
  expect(listPairsAt(limit)).toEqual([]);
  expect(listPairsAt(limit + TICK)).toEqual(['A then B']);
});
