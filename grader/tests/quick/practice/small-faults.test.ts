import { expect, test } from 'vitest';
import type { Script, TraceEvent } from '#harness';
import { describeExploration, describeOpenSteps } from '../../../cli/commands/explore.ts';
import { choosePlans } from '../../../practice/debug/explore-scenario.ts';
import {
  addFaults,
  findPlan,
  listSingleFaults,
  type SingleFault,
} from '../../../engine/host/tasks/single-faults.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { countPlans } from '../../../engine/protocol/exploring.ts';

const FAULTS: readonly SingleFault[] = [
  { kind: 'lost', datagram: 'a>b ask 1' },
  { kind: 'again', datagram: 'a>b ask 1' },
  { kind: 'late', datagram: 'b>a answer 1' },
  { kind: 'crash', node: 'b', at: 3 },
];

const SCRIPT = {
  steps: [{ at: 40, after: 0, action: { do: 'finish' } }],
  fates: [
    ['a>b ask 1', { latency: 1000 }],
    ['b>a answer 1', { latency: 2000 }],
  ],
} as unknown as Script;

test('there is exactly one plan for each fault and each pair of faults', () => {
  const plans = Array.from({ length: countPlans(FAULTS.length) }, (_, n) => findPlan(FAULTS, n));
  expect(plans.length).toBe(4 + 6);
  expect(plans.slice(0, 4)).toEqual(FAULTS.map((fault) => [fault]));
  expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(10);
  expect(() => findPlan(FAULTS, 10)).toThrow('no plan 10');
});

test('a node can crash after each of its events, unless it is a reliable service', () => {
  const steps = ['a', 'files'].map((node) => ({ at: 0, after: 0, action: { do: 'add', node } }));
  const script = { steps, fates: [] } as unknown as Script;
  const events = ['a', 'files'].map((node) => ({ type: 'durable', at: 3, node }));
  const crashes = listSingleFaults(script, events as unknown as TraceEvent[], ['files']);
  expect(crashes).toEqual([{ kind: 'crash', node: 'a', at: 3.001 }]);
});

test('a student is warned that a failure may come from an unfinished step', () => {
  const lab = findLab('lab1');
  const steps = lab.parts.filter((part) => !part.challenge).flatMap((part) => part.steps);
  const record = (done: number) =>
    new Map(steps.slice(0, done).map(({ id }) => [id, 'complete'] as const));
  expect(describeOpenSteps(lab, record(9))[0]).toMatch(/Your next step is C1, .*\.$/);
  expect(describeOpenSteps(lab, record(steps.length))).toEqual([]);
});

test('a late message is delayed by half the story, which is extended to match', () => {
  const { fates, steps } = addFaults(SCRIPT, [FAULTS[2] as SingleFault, FAULTS[3] as SingleFault]);
  expect(fates).toEqual([
    ['a>b ask 1', { latency: 1000 }],
    ['b>a answer 1', { latency: 2000, late: 20_000 }],
  ]);
  expect(steps.map(({ at, action }) => [at, action.do])).toEqual([
    [3, 'begin'],
    [60, 'finish'],
  ]);
});

test('a long story is explored with single faults, and a very long one is not', () => {
  expect(choosePlans(60, 20)).toEqual({ faultsPerPlan: 2, planCount: 1830 });
  expect(choosePlans(700, 50)).toEqual({ faultsPerPlan: 1, planCount: 700 });
  expect(choosePlans(2000, 1500)).toEqual({ faultsPerPlan: 0, planCount: 0 });
});

test('advice keeps the --entry flag, and suggests shorter stories', () => {
  const none = { doesPass: false, faultCount: 0, faultsPerPlan: 0, planCount: 0 } as const;
  expect(describeExploration('3b-gap', none, ['--entry x/index.ts'])).toMatch(
    /Run: npm run grade 3b-gap -- --entry x\/index\.ts$/,
  );
  const long = { ...none, doesPass: true, faultCount: 795, shorter: ['3a-one-vote'] };
  expect(describeExploration('3a-minority', long)).toMatch(/too many to try.* 3a-one-vote\.$/);
});
