import { expect, test } from 'vitest';
import { findDecisions, findFirstDecisions } from '../../../../engine/recording/decisions.ts';
import { nameWay, type RunCode, type Turn } from '../../../../engine/recording/run-code.ts';
import { followBackwards, measureDistances } from '../../../../engine/recording/turn-distances.ts';
import { proofCodeLines } from '../../../../formats/text/code-lines.ts';
import { decisionLines } from '../../../../formats/text/decision-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

type Step = Partial<Turn> & { node: string; name: string; text?: string; isTrue?: boolean };

/** A run with one turn in each ms. Each runs a function of one condition; `raft` is a lab below. */
function createRun(...steps: readonly Step[]) {
  const names = [...new Set(steps.map(({ name }) => name))];
  const turns = steps.map(({ name, isTrue = false, ...step }, at) => {
    const visit = { site: names.indexOf(name), count: 1, values: [`${isTrue}`] };
    return { at, effects: [], visits: [{ ...visit, outcomes: isTrue ? 1 : 2 }], ...step };
  });
  const tally: Record<number, number> = {};
  for (const way of turns.flatMap(({ visits }) => visits.map(nameWay)))
    tally[way] = (tally[way] ?? 0) + 1;
  const functions = names.map((name) => {
    const lines = [steps.find((one) => one.name === name)?.text ?? 'if (isReady) return;'];
    return {
      name,
      file: 'own.ts',
      first: 1,
      lines,
      ...(name === 'raft' && { isBelow: true as const }),
    };
  });
  const sites = names.map((_, owner) => ({ kind: 'condition', owner, line: 1 }) as const);
  const code: RunCode = {
    functions,
    sites,
    turns,
    tally,
    completeFrom: 0,
    waits: [],
    isStuck: false,
  };
  const end = { node: steps.at(-1)?.node ?? '', at: steps.length - 1 };
  return [code, { ...end, rule: 'any', text: '', proof: [] }] as const;
}

const listNames = (...steps: readonly Step[]): string[] =>
  findDecisions(...createRun(...steps)).map(({ name }) => name);

/** A server asks a primary, which an earlier message has made that. */
const RELAY = createRun(
  { node: 'views', name: 'choose' },
  { node: 'primary', name: 'learn', sender: 0 },
  { node: 'server', name: 'ask' },
  { node: 'primary', name: 'execute', sender: 2 },
  { node: 'other', name: 'idle' },
  { node: 'server', name: 'answer', sender: 3, resumes: [2] },
);

test('an answer is followed along its messages, and then to what has made the state', () => {
  expect(measureDistances(...RELAY)).toEqual([2, 1.75, 0.25, 0.25, 4, 0]);
  expect(followBackwards(...RELAY).map(({ at }) => at)).toEqual([5, 3, 2]);
  const first = findFirstDecisions(...RELAY).map(({ name }) => name);
  expect(first).toEqual(['answer', 'execute', 'ask', 'learn']);
  expect(proofCodeLines(...RELAY, style).join('\n')).toMatch(/choose, own[^]*execute, own/);
});

test('the way back takes a loop only once', () => {
  const rounds = [0, 1, 2].map((at) => ({ node: 'n1', name: 'retry', resumes: [at] }));
  const way = followBackwards(...createRun({ node: 'n1', name: 'call' }, ...rounds));
  expect(way.map(({ at }) => at)).toEqual([3, 0]);
});

test('a rare outcome comes before the usual one, and each is listed once', () => {
  const usual = Array.from({ length: 9 }, () => ({ node: 'n1', name: 'ping' }));
  const rare = { node: 'n1', name: 'ping', isTrue: true };
  const run = createRun(rare, ...usual, { node: 'n1', name: 'answer' });
  expect(findDecisions(...run).map(({ at }) => at)).toEqual([10, 0, 9]);
  expect(findFirstDecisions(...run).map(({ at }) => at)).toEqual([10, 0]);
});

test('a restart that uses the disk, and a choice, count more than sorting messages does', () => {
  const cause = { event: '', text: '', isRestart: true } as const;
  const names = listNames(
    { node: 'n1', name: 'restore', cause, text: 'if (disk.load()) return;' },
    { node: 'n1', name: 'choose', text: 'if (a < b) return;' },
    { node: 'n1', name: 'check', cause },
    { node: 'n1', name: 'dispatch', text: "if (message.kind === 'Ping') return;" },
    { node: 'n1', name: 'answer' },
  );
  expect(names).toEqual(['answer', 'restore', 'choose', 'check', 'dispatch']);
});

test('a hint shows where the field of a condition was set, and no copy of an argument', () => {
  const [code, violation] = createRun(
    { node: 'n1', name: 'constructor', text: 'this.env = env;' },
    { node: 'n1', name: 'count', text: 'this.majority = 2;' },
    ...Array.from({ length: 30 }, (_, i) => ({ node: 'n1', name: `f${i}` })),
    { node: 'n1', name: 'decide', text: 'if (votes >= this.majority) lead();' },
  );
  const sites = code.sites.map((one, i) => (i < 2 ? { ...one, kind: 'value' as const } : one));
  const names = findDecisions({ ...code, sites }, violation).map(({ name }) => name);
  expect(names.slice(0, 2)).toEqual(['decide', 'count']);
  const start = { ...code, sites, turns: code.turns.slice(0, 1) };
  expect(findDecisions(start, violation)).toEqual([]);
});

test('a hint keeps within its rows, and begins with the graded lab', () => {
  const apply = { node: 'n1', name: 'apply' };
  const below = decisionLines(...createRun(apply, { node: 'n1', name: 'raft' }), style);
  expect(below.join('\n')).toMatch(/apply on n1[^]*raft on n1/);
  const text = `if (${'isLong && '.repeat(30)}true) return;`;
  const many = Array.from({ length: 40 }, (_, i) => ({ node: 'n1', name: `f${i}`, text }));
  const lines = decisionLines(...createRun(...many), style);
  expect(lines.length).toBeGreaterThan(50);
  expect(lines.length).toBeLessThanOrEqual(55);
  expect(lines.filter(({ length }) => length > style.width)).toEqual([]);
});
