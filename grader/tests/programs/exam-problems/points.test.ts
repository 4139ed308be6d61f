import { expect, test } from 'vitest';
import { ANSWERS, QUESTIONS } from './read-problem.ts';

const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0);

test('each problem has 20 points, and each marking scheme adds up to its part', () => {
  expect([QUESTIONS.length, ANSWERS.length]).toEqual([16, 16]);
  for (const [i, { intro, ...parts }] of QUESTIONS.entries()) {
    const { intro: heading, ...schemes } = ANSWERS[i];
    const [title] = intro.text.split('\n');
    expect(heading.text.split('\n')[0]).toBe(title);
    const points = Object.values(parts).map((part) => part.number(/\[(\d+) points\]/));
    const awarded = Object.values(schemes).map((part) => sum(part.find(/\[(\d+)\]/).map(Number)));
    expect(awarded, title).toEqual(points);
    expect(sum(points), title).toBe(20);
  }
});
