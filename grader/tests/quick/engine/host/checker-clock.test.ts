import { expect, test } from 'vitest';
import { CheckerClock, type HostSample } from '../../../../engine/host/sandbox/checker-clock.ts';
import { FIRST_MONITOR, NO_CHECKER, SCENARIO_CHECKER } from '../../../../engine/run/checkers.ts';

const RULE = FIRST_MONITOR + 1;

/** Takes a hundred samples, 50 ms of CPU time apart. */
function watch(change: (tick: number) => Partial<HostSample>, timesRules = true): CheckerClock {
  const first = { cpuMs: 0, memory: 0, task: 0, beat: 0, checkedEvents: 0, checker: NO_CHECKER };
  const clock = Object.assign(new CheckerClock(first), { timesRules });
  for (let tick = 1; tick <= 100; tick++)
    clock.add({ ...first, cpuMs: 50 * tick, ...change(tick) });
  return clock;
}

test.each([RULE, SCENARIO_CHECKER])('checker %i is stuck if one call of it goes on', (checker) => {
  const clock = watch((tick) => ({ checker, memory: 6 * tick }), false);
  expect(clock.findStuckChecker('cpuMs', 5000)).toBe(checker);
  expect(clock.findStuckChecker('memory', 512)).toBe(checker);
});

test("a program that sends in a loop is charged for the rules' time", () => {
  const clock = watch((tick) => ({ checker: RULE, checkedEvents: 600 * tick, memory: 6 * tick }));
  expect(clock.inEvent.ms).toBe(50);
  expect(clock.findStuckChecker('cpuMs', 5000)).toBeUndefined();
  expect(clock.findStuckChecker('memory', 512)).toBeUndefined();
});

test('a program that loops outside the rules gets no allowance', () => {
  const clock = watch(() => ({}));
  expect([clock.inTask.ms, clock.findStuckChecker('cpuMs', 5000)]).toEqual([0, undefined]);
});

test('the time of slow rules adds up over the events of a task', () => {
  const slowRules = (tick: number) => ({ beat: tick, checker: tick % 4 ? RULE : FIRST_MONITOR });
  const { inTask, inEvent } = watch(slowRules);
  expect([inTask.ms, inTask.slowest, inEvent.ms]).toEqual([5000, RULE, 0]);
  expect(watch((tick) => ({ ...slowRules(tick), task: tick > 90 ? 1 : 0 })).inTask.ms).toBe(500);
  expect(watch(slowRules, false).inTask.ms).toBe(0);
});
