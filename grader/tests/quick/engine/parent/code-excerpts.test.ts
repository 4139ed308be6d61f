import { expect, test } from 'vitest';
import {
  generateExcerpts,
  selectReportCode,
} from '../../../../engine/parent/evidence/code-excerpts.ts';
import type { Recording, Turn } from '../../../../engine/protocol/recording.ts';

type Step = Partial<Turn> & { readonly node: string; readonly name: string };

/**
 * Selects excerpts from a fake recording in which each step runs a separate function, 1 ms apart. A
 * function named `raft` is marked as belonging to an earlier lab.
 */
function select(
  steps: readonly Step[],
  changes: Partial<Recording> = {},
  at = steps.length - 1,
  proof = [],
) {
  const recording: Recording = {
    functions: steps.map(({ name }) => ({
      name,
      file: 'own.ts',
      first: 1,
      lines: ['work();'],
      ...(name === 'raft' && { isInDependency: true as const }),
    })),
    sites: steps.map((_, funcIndex) => ({ kind: 'statement', funcIndex, line: 1 })),
    turns: steps.map((step, i) => ({
      at: i,
      effects: [],
      visits: [{ site: i, count: 1, values: [], outcomes: 0 }],
      ...step,
    })),
    completeFrom: 0,
    waits: [],
    isStuck: false,
    ...changes,
  };
  const violation = { node: 'n1', at, proof };
  const excerpts = selectReportCode(recording, violation);
  return {
    functions: excerpts.map(({ runs }) => runs.map(({ name }) => name)),
    report: excerpts.map(({ runs }) => runs[0]?.name),
    hints: [...generateExcerpts(recording, violation)].map(({ runs }) => runs[0]?.name),
  };
}

const STEPS: Step[] = [
  { node: 'n1', name: 'earlier' },
  { node: 'n2', name: 'send' },
  { node: 'n3', name: 'unrelated' },
  { node: 'n1', name: 'handle', sender: 1, cause: { event: 'e', text: 'n1 ← n2: ping' } },
];

test('a report has the handler and the sender, and hints continue with the blamed node', () => {
  expect(select(STEPS)).toMatchObject({
    report: ['handle', 'send'],
    hints: ['handle', 'send', 'earlier', 'unrelated'],
  });
});

test('a report has no code that merely ran nearby, except for the last message in a stall', () => {
  expect(select(STEPS, {}, 9).report).toEqual([]);
  expect(select(STEPS, { blamesProvidedCode: true }).report).toEqual([]);
  expect(select(STEPS, { isStuck: true }, 9).report).toEqual(['handle', 'send']);
});

test('a report follows a task back across its await', () => {
  const steps = [...STEPS, { node: 'n1', name: 'finish', resumes: [0] }];
  expect(select(steps).report).toEqual(['finish', 'earlier']);
});

test('an earlier lab is shown only for its own rule, a stall, or if nothing else ran', () => {
  const steps = ['apply', 'raft'].map((name) => ({ node: 'n1', name }));
  expect(select(steps).hints).toEqual(['apply']);
  expect(select(steps, { isStuck: true }).hints).toEqual(['apply', 'raft']);
  expect(select(steps.slice(1)).hints).toEqual(['raft']);
  expect(select(steps, { blamesDependency: true }).report).toEqual(['raft']);
});

const causing = (event: string, type: string, at: number) => [
  { event, type, at, stack: [], calls: [] },
];

test('a stall shows the code behind a repeated refusal, and an unusual one comes first', () => {
  const steps = [
    { node: 'n2', name: 'giveUp', effects: causing('unknown', 'send', 0) },
    { node: 'n3', name: 'redirect', effects: causing('not-leader', 'send', 1) },
    { node: 'n1', name: 'retry', cause: { event: 'e', text: 'n1 ← n3' } },
  ];
  const report = (count: number) => {
    const failedCalls = [
      { at: 1, count: 50, reply: { event: 'not-leader', isRoutine: true } },
      { at: 0, count, reply: { event: 'unknown', isRoutine: false } },
    ];
    return select(steps, { isStuck: true, failedCalls }, 9).report;
  };
  expect(report(3)).toEqual(['giveUp', 'retry']);
  expect(report(1)).toEqual(['retry', 'redirect']);
});

const visiting = (...sites: number[]) =>
  sites.map((site) => ({ site, count: 1, values: [], outcomes: 0 }));

test("a stall shows the node's retry loop, and not a healthy node's last work", () => {
  const steps = [
    { node: 'w1', name: 'runMap' },
    { node: 'n1', name: 'retry', visits: visiting(1, 2), effects: causing('ping', 'send', 1) },
    { node: 'n1', name: 'poll', visits: visiting(3, 4) },
  ];
  const sites = ['statement', 'resume', 'wait', 'resume', 'wait'].map((kind, i) => ({
    kind,
    funcIndex: Math.ceil(i / 2),
    line: 1,
  }));
  const { report } = select(steps, { isStuck: true, sites }, 9, [{ node: 'w1', at: 0 }]);
  expect(report).toEqual(['retry', 'poll']);
});

test('a node that sends too much is shown sending, even if other code is longer', () => {
  const steps = [
    { node: 'n1', name: 'other', visits: visiting(0, 1) },
    { node: 'n1', name: 'flood', effects: causing('ping', 'send', 1) },
  ];
  const proof = [{ node: 'n1', at: 1, event: 'ping' }];
  expect(select(steps, { isStuck: true }, 1, proof).report).toEqual(['flood']);
});

test('an excerpt lists a helper even if an earlier excerpt ran the same lines', () => {
  const steps = [
    { node: 'n3', name: 'setBallot' },
    { node: 'n2', name: 'campaign', visits: visiting(1, 0) },
    { node: 'n1', name: 'vote', visits: visiting(2, 0), sender: 1 },
  ];
  expect(select(steps).functions).toEqual([
    ['vote', 'setBallot'],
    ['campaign', 'setBallot'],
  ]);
});

test('a stall shows what ran during it, even if earlier code is longer', () => {
  const steps = [
    { node: 'n1', name: 'campaign', visits: visiting(0, 1) },
    { node: 'n1', name: 'helper' },
    { node: 'n1', name: 'stepDown' },
  ];
  const { report } = select(steps, { isStuck: true }, 9, [{ node: 'n1', at: 2 }]);
  expect(report[0]).toBe('stepDown');
});

test('the code that threw comes before a restart at the same instant', () => {
  const steps = [
    { node: 'n1', name: 'start', cause: { event: 'restart', text: 'n1 restarts' } },
    { node: 'n1', name: 'write', at: 0, effects: causing('thrown', 'bug', 0) },
  ];
  const proof = [{ node: 'n1', at: 0, event: 'restart' }];
  expect(select(steps, {}, 0, proof).report).toEqual(['write', 'start']);
});

test('the code that sent a result comes before the client that returned it', () => {
  const steps = [
    { node: 'server', name: 'onGet' },
    { node: 'n1', name: 'get', sender: 0, effects: causing('result', 'return', 1) },
  ];
  expect(select(steps).report).toEqual(['onGet', 'get']);
});

test('a stall shows the event that it cites before the loop that woke last', () => {
  const steps = [
    { node: 'n1', name: 'overlap', effects: causing('second call', 'send', 0) },
    { node: 'n2', name: 'work', effects: causing('progress', 'send', 1) },
    { node: 'n1', name: 'idle' },
  ];
  const proof = [
    { node: 'n1', at: 0, event: 'second call' },
    { node: 'n2', at: 1, event: 'progress' },
  ];
  expect(select(steps, { isStuck: true }, 9, proof).report).toEqual(['overlap', 'idle', 'work']);
});
