import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SignOfLife } from '../../../cli/terminal/sign-of-life.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a long grading run prints periodic progress, and a short one doesn't", () => {
  const said: string[] = [];
  const life = new SignOfLife((text) => said.push(text));
  vi.advanceTimersByTime(19_000);
  expect(said).toEqual([]);
  vi.advanceTimersByTime(2000);
  life.show({ type: 'shrunk', done: 2, of: 7 });
  vi.advanceTimersByTime(20_000);
  life.end();
  vi.advanceTimersByTime(60_000);
  expect(said).toEqual([
    '… still grading: 0 scenarios done',
    '… still grading: 0 scenarios done, 2 of 7 failing runs shrunk',
  ]);
});

test('a scenario with many seeds shows its current seed', () => {
  const said: string[] = [];
  const life = new SignOfLife((text) => said.push(text));
  life.show({ type: 'progress', id: '6c-swarm', done: 57, of: 200 });
  vi.advanceTimersByTime(20_000);
  life.end();
  expect(said).toEqual(['… still grading: 0 scenarios done, 6c-swarm at seed 57 of 200']);
});
