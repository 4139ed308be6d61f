import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ProgressLog } from '../../../cli/terminal/progress-log.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a long grading run prints periodic progress, and a short one doesn't", () => {
  const printed: string[] = [];
  const log = new ProgressLog((text) => printed.push(text));
  vi.advanceTimersByTime(19_000);
  expect(printed).toEqual([]);
  vi.advanceTimersByTime(2000);
  log.show({ type: 'shrunk', done: 2, of: 7 });
  vi.advanceTimersByTime(20_000);
  log.end();
  vi.advanceTimersByTime(60_000);
  expect(printed).toEqual([
    '… still grading: 0 scenarios done',
    '… still grading: 0 scenarios done, 2 of 7 failing runs shrunk',
  ]);
});

test('a scenario with many seeds shows its current seed', () => {
  const printed: string[] = [];
  const log = new ProgressLog((text) => printed.push(text));
  log.show({ type: 'progress', id: '6c-swarm', done: 57, of: 200 });
  vi.advanceTimersByTime(20_000);
  log.end();
  expect(printed).toEqual(['… still grading: 0 scenarios done, 6c-swarm at seed 57 of 200']);
});
