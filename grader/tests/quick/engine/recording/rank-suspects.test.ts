import { expect, test } from 'vitest';
import { rankSuspects } from '../../../../engine/recording/rank-suspects.ts';
import type { Recording, Turn } from '../../../../engine/recording/recording.ts';
import { measureDistances } from '../../../../engine/recording/turn-distances.ts';
import { proofCodeLines } from '../../../../formats/text/code-lines.ts';
import { suspectLines } from '../../../../formats/text/suspect-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

type Step = Partial<Turn> & {
  node: string;
  name: string;
  text?: string;
  isTrue?: boolean;
  isWrite?: boolean;
  value?: string;
};

/** A run with one turn in each ms. Each runs a function of one condition; `raft` is a lab below. */
function createRun(...steps: readonly Step[]) {
  const names = [...new Set(steps.map(({ name }) => name))];
  const turns = steps.map(({ name, isTrue = false, value = `${isTrue}`, ...step }, at) => {
    const visit = { site: names.indexOf(name), count: 1, values: [value] };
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
  const sites = names.map((name, funcIndex) => {
    const isWrite = steps.some((one) => one.name === name && one.isWrite);
    return { kind: 'condition', funcIndex, line: 1, ...(isWrite && { isWrite }) } as const;
  });
  const recording: Recording = {
    functions,
    sites,
    turns,
    completeFrom: 0,
    waits: [],
    isStuck: false,
  };
  const end = { node: steps.at(-1)?.node ?? '', at: steps.length - 1 };
  return [recording, { ...end, rule: 'any', text: '', proof: [] }] as const;
}

const listSuspects = (...run: Parameters<typeof rankSuspects>) => rankSuspects(...run).all;
const listNames = (...steps: readonly Step[]): string[] =>
  listSuspects(...createRun(...steps)).map(({ name }) => name);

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
  const first = listSuspects(...RELAY)
    .slice(0, 4)
    .map(({ name }) => name);
  expect(first).toEqual(['answer', 'ask', 'execute', 'learn']);
  expect(proofCodeLines(...RELAY, style).join('\n')).toMatch(/choose, own[^]*execute, own/);
});

test('each function is listed once, with its turn closest to the violation', () => {
  const pings = [true, false, false].map((isTrue) => ({ node: 'n1', name: 'ping', isTrue }));
  const run = createRun(...pings, { node: 'n1', name: 'answer' });
  expect(listSuspects(...run).map(({ at }) => at)).toEqual([3, 2]);
});

const RESTART = { event: '', text: '', isRestart: true } as const;
const LOAD = { name: 'restore', text: 'this.vote = disk.load();', isWrite: true } as const;

test('a restart that uses the disk, and a choice, count more than a plain condition', () => {
  const names = listNames(
    { node: 'n1', ...LOAD, cause: RESTART },
    { node: 'n1', name: 'choose', text: 'if (a < b) return;' },
    { node: 'n1', name: 'check', cause: RESTART },
    { node: 'n1', name: 'answer' },
  );
  expect(names).toEqual(['restore', 'answer', 'choose', 'check']);
});

test('the first disk read after a restart comes first, even if it is lazy and remote', () => {
  const load = { node: 'n2', ...LOAD };
  const findFirst = (start: Partial<Turn>) =>
    listSuspects(
      ...createRun({ node: 'n2', name: 'start', ...start }, load, load, {
        node: 'n1',
        name: 'answer',
        sender: 2,
      }),
    )[0];
  expect(findFirst({ cause: RESTART })).toMatchObject({ name: 'restore', at: 1 });
  expect(findFirst({})).toMatchObject({ name: 'answer' });
});

test('code that acts on a timeout comes first, unlike a reply, a plain retry or a stall', () => {
  const stack = [{ funcIndex: 1, line: 1 }];
  const call = { event: '', type: 'send', at: 0, verb: 'called', text: '', stack };
  const findFirst = (resumed: Partial<Step>, isStuck = false) => {
    const [recording, violation] = createRun(
      { node: 'n2', name: 'ask', effects: [call] },
      { node: 'n2', name: 'resume', resumes: [0], value: 'undefined', isWrite: true, ...resumed },
      { node: 'n1', name: 'answer', sender: 1 },
    );
    const site = { ...recording.sites[1], kind: 'resume', funcIndex: 1, line: 1 } as const;
    const sites = recording.sites.with(1, site);
    return listSuspects({ ...recording, sites, isStuck }, violation)[0]?.name;
  };
  expect(findFirst({})).toBe('resume');
  expect(findFirst({ cause: { event: '', text: 'a reply' } })).toBe('answer');
  expect(findFirst({ value: 'true' })).toBe('answer');
  expect(findFirst({ isWrite: false })).toBe('answer');
  expect(findFirst({}, true)).toBe('answer');
});

test('the report shows the function that mentions the violation, and otherwise none', () => {
  const [recording, violation] = createRun(
    ...['tick', 'ping', 'send'].map((name) => ({ node: 'n1', name })),
    { node: 'n1', name: 'grant', text: 'if (this.votedFor === null) return;' },
    { node: 'n1', name: 'watermark', text: 'if (a < b) return;', sender: 3 },
  );
  const rank = (text: string) => rankSuspects(recording, { ...violation, text });
  expect(rank('n1 voted twice.').main?.name).toBe('grant');
  expect(rank('The arguments changed.').main).toBeUndefined();
  expect(rank('The arguments changed.').others[0]?.name).toBe('watermark');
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
  const lines = suspectLines(listSuspects(...createRun(...many)), style);
  expect(lines.filter((line) => line.includes(' ran on '))).toHaveLength(4);
  expect(lines.filter(({ length }) => length > style.width)).toEqual([]);
});
