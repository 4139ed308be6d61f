import { expect, test } from 'vitest';
import type { Plain, TraceEvent } from '#harness';
import { comparePair, readBehavior, type SimilarPair } from '../../../class/similar/behavior.ts';
import { describeGroup, groupPairs } from '../../../cli/commands/class/find-similar.ts';
import { createObserver } from '../../../class/similar/observe-behavior.ts';
import { parseTarget } from '../../../cli/args/targets.ts';
import { runCommand } from '../../../cli/main.ts';

const send = (node: string, to: string, message: Plain): TraceEvent => ({
  type: 'send',
  at: 0,
  node,
  life: 1,
  to,
  id: 1,
  number: 0,
  message,
  bytes: 1,
});

/** Computes the behavior fingerprint of `times` exchanges with these request and reply kinds. */
const talk = (ask: string, tell: string, times: number): string[] =>
  readBehavior(
    Array.from({ length: times }, (_, id) => [
      send('c1', 's1', { kind: ask, id }),
      send('s1', 'c1', { kind: tell, id }),
    ]).flat(),
  );

test('renamed messages still match, but a different message pattern does not', () => {
  const [one, renamed, other] = [talk('call', 'reply', 9), talk('a', 'b', 9), talk('a', 'a', 9)];
  expect(one.slice(0, 3)).toEqual(['c1>s1 0', 's1>c1 1', 'c1>s1 0']);
  const behave = (sent: string[]) => new Map([['1a-first-call', sent]]);
  expect(comparePair(['ada', behave(one)], ['eve', behave(renamed)])).toEqual({
    one: 'ada',
    other: 'eve',
    same: ['1a-first-call'],
    compared: 1,
  });
  expect(comparePair(['ada', behave(one)], ['bert', behave(other)]).same).toEqual([]);
});

test('short runs are not compared, because most programs look alike in them', () => {
  const short = new Map([['1a-first-call', talk('call', 'reply', 2)]]);
  expect(comparePair(['ada', short], ['eve', short]).compared).toBe(0);
});

test('pairs that share a submission are grouped', () => {
  const pair = (one: string, other: string, same: number): SimilarPair => ({
    one,
    other,
    same: Array.from({ length: same }, (_, i) => `s${i}`),
    compared: 20,
  });
  const pairs = [pair('a', 'b', 20), pair('c', 'd', 19), pair('e', 'f', 18), pair('b', 'c', 11)];
  expect(groupPairs(pairs).flatMap(describeGroup)).toEqual([
    'a, b, c and d: each pair below sends the same messages in 55 to 100% of the scenarios',
    '    a and b: the same messages in 20 of 20 scenarios',
    '    c and d: the same messages in 19 of 20 scenarios',
    '    b and c: the same messages in 11 of 20 scenarios',
    'e and f: the same messages in 18 of 20 scenarios',
  ]);
});

test('class similar rejects flags that would have no effect', async () => {
  await expect(runCommand('class', ['similar', 'class/', 'lab1', '--seeds', '3'])).rejects.toThrow(
    '--seeds is only for grading: npm run class similar takes --only and --jobs.',
  );
});

test("comparing one part runs only that part's scenarios", async () => {
  const observer = await createObserver(parseTarget('lab1b'), {});
  const behaviors = await observer.observeSolution();
  observer.end();
  expect(behaviors.size).toBeGreaterThan(0);
  expect([...behaviors.keys()].filter((id) => !id.startsWith('1b-'))).toEqual([]);
});
