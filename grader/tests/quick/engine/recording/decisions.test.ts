import { expect, test } from 'vitest';
import { findDecisions } from '../../../../engine/recording/decisions.ts';
import type { RunCode, Turn } from '../../../../engine/recording/run-code.ts';
import { measureDistances } from '../../../../engine/recording/turn-distances.ts';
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
  const functions = names.map((name) => {
    const lines = [steps.find((one) => one.name === name)?.text ?? 'if (isReady) return;'];
    return {
      name,
      file: 'own.ts',
      first: 1,
      lines,
      ...(name === 'raft' && { isInDependency: true as const }),
    };
  });
  const sites = names.map((_, owner) => ({ kind: 'condition', owner, line: 1 }) as const);
  const code: RunCode = {
    functions,
    sites,
    turns,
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
  const first = findDecisions(...RELAY)
    .slice(0, 4)
    .map(({ name }) => name);
  expect(first).toEqual(['answer', 'ask', 'execute', 'learn']);
  expect(proofCodeLines(...RELAY, style).join('\n')).toMatch(/choose, own[^]*execute, own/);
});

test('each function is listed once, with its turn closest to the violation', () => {
  const pings = [true, false, false].map((isTrue) => ({ node: 'n1', name: 'ping', isTrue }));
  const run = createRun(...pings, { node: 'n1', name: 'answer' });
  expect(findDecisions(...run).map(({ at }) => at)).toEqual([3, 2]);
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

test('a constructor that only copies an argument is not listed', () => {
  expect(listNames({ node: 'n1', name: 'constructor', text: 'this.env = env;' })).toEqual([]);
});

test('a hint is short, fits the terminal, and begins with the graded lab', () => {
  expect(listNames({ node: 'n1', name: 'apply' }, { node: 'n1', name: 'raft' })).toEqual([
    'apply',
    'raft',
  ]);
  const text = `if (${'isLong && '.repeat(30)}true) return;`;
  const many = Array.from({ length: 40 }, (_, i) => ({ node: 'n1', name: `f${i}`, text }));
  const lines = decisionLines(findDecisions(...createRun(...many)), style);
  expect(lines.filter((line) => line.includes(' ran on '))).toHaveLength(4);
  expect(lines.filter(({ length }) => length > style.width)).toEqual([]);
});
