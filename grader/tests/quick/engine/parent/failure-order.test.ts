import { expect, test } from 'vitest';
import type { Grade } from '../../../../engine/parent/grade.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import type { LabKit } from '../../../../kit/lab-kit.ts';
import { findFirstFailure } from '../../../../engine/parent/explain/order-failures.ts';

const RULES = [
  { id: 'wire-format', from: 'A1', note: 'form' },
  { id: 'same-logs', from: 'B1', note: 'logs', isRootCause: true },
  { id: 'commit-majority', from: 'B3', note: 'commit' },
  { id: 'makes-progress', from: 'B3', note: 'progress', judgesSpeed: true },
];
const kit = { rules: { rules: RULES, monitors: [] } } as unknown as LabKit;

type Failure = {
  readonly id: string;
  /** The violated rule. Omit it for a passing scenario. */
  readonly rule?: string;
  readonly note?: string;
  readonly step?: string;
  readonly seeds?: number;
  readonly events?: number;
};

/** Returns the scenario to fix first. Failures default to step B3. */
function firstOf(...failures: readonly Failure[]): string | undefined {
  const lab = findLab('lab3');
  const rows = failures.map(({ id, rule, note = '', step = 'B3', seeds = 10, events = 100 }) => ({
    id,
    note,
    part: step[0],
    steps: [step],
    verdict: rule ? 'fail' : 'pass',
    seeds: { asked: seeds, ran: 1, passed: 0 },
    failure: {
      places: [],
      trace: { run: { events } },
      violation: { rule, node: 'n1', at: 0, text: '', proof: [] },
    },
  }));
  return findFirstFailure({ lab, rows, parts: [] } as unknown as Grade, kit)?.id;
}

test('safety failures come first, then format errors, then liveness failures', () => {
  const [form, damage, slow] = [
    { id: '3b-form', rule: 'wire-format' },
    { id: '3b-damage', rule: 'commit-majority' },
    { id: '3b-slow', rule: 'makes-progress' },
  ];
  expect(firstOf(form, damage, slow)).toBe('3b-damage');
  expect(firstOf(slow, form)).toBe('3b-form');
});

test('for the same rule, the scenario that targets it comes first', () => {
  const [other, own] = [
    { id: '3b-other', rule: 'commit-majority', note: 'something else' },
    { id: '3b-own', rule: 'commit-majority', note: 'commit' },
  ];
  expect(firstOf(other, own)).toBe('3b-own');
});

test('for the same rule, the shorter run comes first, even from a swarm', () => {
  const story = { id: '3b-story', rule: 'commit-majority', seeds: 8, events: 90_000 };
  const swarm = { id: '3b-swarm', rule: 'commit-majority', seeds: 20, events: 3000 };
  expect(firstOf(story, swarm)).toBe('3b-swarm');
});

test("a short story with many seeds doesn't rank below a longer swarm", () => {
  const story = { id: '3b-story', rule: 'commit-majority', seeds: 144, events: 100 };
  const swarm = { id: '3b-swarm', rule: 'commit-majority', seeds: findLab('lab3').seeds.swarm };
  expect(firstOf({ ...swarm, events: 900 }, story)).toBe('3b-story');
});

test('a cause found by a swarm comes before its effect in a story', () => {
  const story = { id: '3b-story', rule: 'makes-progress', seeds: 8 };
  const swarm = { id: '3b-swarm', rule: 'commit-majority', seeds: 20 };
  expect(firstOf(story, swarm)).toBe('3b-swarm');
  expect(firstOf(swarm, { ...story, rule: 'commit-majority' })).toBe('3b-story');
});

test('a cause in a later step comes before a stall, if that step is written', () => {
  const slow = { id: '3b-slow', rule: 'makes-progress' };
  const cause = { id: '3c-cause', rule: 'commit-majority', step: 'C1' };
  const passing = { id: '3c-passes', step: 'C1' };
  expect(firstOf(slow, cause, passing)).toBe('3c-cause');
  expect(firstOf(slow, cause)).toBe('3b-slow');
  expect(firstOf({ ...slow, rule: 'commit-majority' }, cause, passing)).toBe('3b-slow');
});

test('a root cause comes first, whichever step shows it', () => {
  const effect = { id: '3b-effect', rule: 'commit-majority' };
  expect(firstOf(effect, { id: '3c-root', rule: 'same-logs', step: 'C1' })).toBe('3c-root');
});
