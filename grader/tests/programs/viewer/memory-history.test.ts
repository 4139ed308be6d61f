/** What the viewer and `replay --code` say about a program's variables, and when they can't. */
import { describe, expect, test } from 'vitest';
import { defineScenario, type RaftStory } from '#kit/lab3';
import {
  describeChange,
  listChangingLines,
} from '../../../engine/parent/memory/describe-change.ts';
import { windowCodeLines } from '../../../formats/text/code-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { compareRestart } from '../../../viewer/run/compare-restart.ts';
import { describeRow } from '../../../viewer/run/describe-row.ts';
import { listLineMarks } from '../../../viewer/run/line-marks.ts';
import { listMoments } from '../../../viewer/run/navigation.ts';
import type { MomentRow } from '../../../viewer/run/rows.ts';
import { NO_FILTER } from '../../../viewer/run/run-model.ts';
import type { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';
import { openOwnRun } from '../../support/viewer/own-run.ts';

const folder = createSharedFolder('memory-history-');
const style = createStyle({ env: {}, tty: false, columns: 200, platform: 'linux' });

/** Calls n1 at 10 and 20 ms, has it down from 30 to 40 ms, and calls it again at 50 ms. */
const scenario = defineScenario({
  points: 0,
  title: 'a toy.',
  note: '',
  shape: 'story',
  witnesses: {},
  steps: ['A1'],
  async run(story: RaftStory) {
    story.startServers(2, { puppets: ['n2'] });
    const call = () => void story.world.invoke('n1', 'snapshot');
    const write = () => void story.world.invoke('n1', 'transferLeadership', 'n1');
    for (const act of [
      write,
      write,
      () => story.crash('n1'),
      () => story.restart('n1'),
      write,
      call,
    ]) {
      await story.sleep(10);
      act();
    }
    await story.sleep(5);
    story.world.kernel.stop();
  },
}) as Scenario;

/** Opens the run of a server that runs `start` once in each life, and `write` at each call. */
function open(start: string, write: string, options = {}) {
  const source = `export function createRaft(env) {
    ${start}
    return { status: () => ({ term: 0, isLeader: false }), propose() {}, transferLeadership() {
      ${write}
    } };
  }`;
  return openOwnRun(folder, findLab('lab3'), { 'raft.ts': source }, scenario, options);
}

function goTo(viewerState: ViewerState, at: number): readonly number[] {
  viewerState.selectMoment(viewerState.run.moments.findLastIndex(({ event }) => event.at <= at));
  return listMoments(viewerState.run, viewerState.row);
}

const readMemory = (viewerState: ViewerState, at: number): string[] =>
  viewerState.memory.describe('n1', goTo(viewerState, at)).lasting.map(({ text }) => text);

const listFound = ({ found, run }: ViewerState): string[] =>
  (found?.changes ?? []).map((one) => `${run.moments[one.moment].event.at} ${describeChange(one)}`);

describe('a change has the line that made it, for', () => {
  test.each([
    ['a variable', 'let n = 1;', 'n += 2;', 'createRaft.n: 1 → 3'],
    ['a decrease', 'let n = 9;', 'n--;', 'createRaft.n: 9 → 8 (decreased)'],
    ['a nested field', 'const a = { b: { c: 1 } };', 'a.b.c = 2;', 'createRaft.a.b.c: 1 → 2'],
    [
      'a replaced object',
      'let a = { b: 1, c: 1 };',
      'a = { ...a, c: 2 };',
      'createRaft.a.c: 1 → 2',
    ],
    ['a pattern', 'const a = { b: 1 };', '[a.b] = [2];', 'createRaft.a.b: 1 → 2'],
    [
      'Object.assign',
      'const a = { b: 1 };',
      'Object.assign(a, { b: 2 });',
      'createRaft.a.b: 1 → 2',
    ],
    [
      'delete',
      `const a = { 'x y': 1 };`,
      `delete a['x y'];`,
      'createRaft.a["x y"]: removed, was 1',
    ],
    ['a list', 'const a = [1];', 'a.push(7);', 'createRaft.a[1]: new, 7'],
    ['a queue', 'const a = [1, 2, 3];', 'a.shift();', 'createRaft.a[0]: removed, was 1'],
    ['a set', 'const a = new Set([1]);', 'a.add(2);', 'createRaft.a: Set {1} → Set {1, 2}'],
    [
      'an optional call',
      `const a = new Map([['k', [1]]]);`,
      `a.get('none')?.push(0), a.get('k')?.push(2);`,
      'createRaft.a.get("k")[1]: new, 2',
    ],
    [
      'a private field, after an await',
      'const a = new (class A { #n = 1; async set() {\nthis.#n = await 2;\n} })();',
      'void a.set();',
      'createRaft.a.#n: 1 → 2',
      'this.#n = await 2;',
    ],
    [
      'the end of a long map',
      'const a = new Map(Array.from({ length: 500 }, (_, i) => [i, i]));',
      `a.set('new', 1);`,
      'createRaft.a.get("new"): now 1',
    ],
  ])('%s', async (_, start, write, expected, line = write) => {
    const { viewerState, recording } = await open(start, `let other = 0; other++;\n${write}`);
    const changes = viewerState.memory.listChanges(goTo(viewerState, 10));
    expect(changes.map(describeChange)).toEqual([expected]);
    expect(listChangingLines(recording, changes[0]).map(({ source }) => source)).toEqual([line]);
  });
});

test('two objects with equal contents each have their own line', async () => {
  const { viewerState, recording } = await open('const a = [], b = [];', 'a.push(1);\nb.push(1);');
  const changes = viewerState.memory.listChanges(goTo(viewerState, 10));
  const lines = changes.map((one) => listChangingLines(recording, one).map(({ source }) => source));
  expect(lines).toEqual([['a.push(1);'], ['b.push(1);']]);
});

test.each([
  [
    'objects with an ID',
    `let a = [{ seq: 9, clientId: 1 }, { seq: 5, clientId: 2 }, { seq: 1, clientId: 3 }];`,
    'a = [a[2], { ...a[0], seq: 10 }, { ...a[1], seq: 6 }];',
    ['createRaft.a[1].seq: 9 → 10', 'createRaft.a[2].seq: 5 → 6'],
  ],
  [
    'objects without one',
    `let a = [{ who: 'x', seq: 9 }, { who: 'y', seq: 5 }];`,
    `a = [{ who: 'y', seq: 6 }, { who: 'x', seq: 10 }];`,
    [
      'createRaft.a[0].seq: removed, was 9',
      'createRaft.a[1].seq: removed, was 5',
      'createRaft.a[0].seq: new, 6',
      'createRaft.a[1].seq: new, 10',
    ],
  ],
  [
    'objects that stay in place',
    'const a = [{ seq: 9 }, { seq: 5 }];',
    'a[0].seq = 4; a[1].seq = 6;',
    ['createRaft.a[0].seq: 9 → 4 (decreased)', 'createRaft.a[1].seq: 5 → 6'],
  ],
])("an array's items are compared with themselves: %s", async (_, start, write, expected) => {
  const { viewerState } = await open(start, write);
  const changes = viewerState.memory.listChanges(goTo(viewerState, 10)).map(describeChange);
  const isDecrease = (text: string): boolean => text.endsWith('(decreased)');
  expect(changes.filter(isDecrease)).toEqual(expected.filter(isDecrease));
  viewerState.followVariable('seq');
  goTo(viewerState, 10);
  expect(viewerState.followedChanges.map(describeChange)).toEqual(expected);
});

const COUNTERS = `let lost = 0;
  let kept = env.disk.load('kept') ?? 0;
  const timer = { ticks: 0 };
  env.spawn('tick', async () => { for (let round = 0; ; round++) { await env.sleep(7);
    timer.ticks++;
  } });`;
const COUNT = 'lost++;\nenv.disk.save({ kept: ++kept });';

test('a search for a name steps through its changes, in memory and on disk', async () => {
  const { viewerState, recording } = await open(COUNTERS, COUNT);
  viewerState.search('lost');
  expect(listFound(viewerState)).toEqual([
    '0 createRaft.lost: new, 0',
    '10 createRaft.lost: 0 → 1',
    '20 createRaft.lost: 1 → 2',
    '40 createRaft.lost: 2 → 0 (decreased)',
    '50 createRaft.lost: 0 → 1',
  ]);
  goTo(viewerState, 0);
  viewerState.moveToMatch(1);
  expect(listLineMarks(recording, viewerState.code, 'lab3')[0]).toMatchObject({
    state: 'acted',
    values: 'createRaft.lost: 0 → 1',
  });

  viewerState.followVariable('n1 disk.kept');
  expect(listFound(viewerState).map((text) => text.replace(/\S+ /, ''))).toEqual([
    'disk.kept: now 1',
    'disk.kept: 1 → 2',
    'disk.kept: 2 → 3',
  ]);
  const [line] = listChangingLines(recording, viewerState.found.changes[0]);
  expect(line.source).toContain('env.disk.save');
});

test('a change on disk has the line of its save, although memory changed too', async () => {
  const { viewerState, recording } = await open('let n = 0;', 'n++;\nenv.disk.save({ n });');
  viewerState.followVariable('n');
  viewerState.showMoment(viewerState.found.changes.find(({ path }) => path === 'disk.n').moment);
  const lines = viewerState.followedChanges.flatMap((one) => listChangingLines(recording, one));
  expect(lines.map(({ source }) => source)).toEqual(['env.disk.save({ n });']);
});

test('stepping through changes skips the rows that only mention the name', async () => {
  const { viewerState } = await open('let transferLeadership = 0;', 'transferLeadership ||= 1;');
  viewerState.search('transferLeadership');
  goTo(viewerState, 10);
  viewerState.moveToChange(1);
  expect(viewerState.followedChanges.map(describeChange)).toEqual([
    'createRaft.transferLeadership: 1 → 0 (decreased)',
  ]);
});

test('a timer that only changes memory gets a row while its variable is followed', async () => {
  const { viewerState } = await open(COUNTERS, COUNT);
  const rowCount = viewerState.run.rows.length;
  viewerState.search('timer.ticks');
  goTo(viewerState, 0);
  viewerState.moveToMatch(1);
  const row = viewerState.run.rows[viewerState.row] as MomentRow;
  expect([row.at, describeRow(viewerState.run, row, {}).words]).toEqual([7, 'wakes up']);
  expect(viewerState.code?.turns.map(({ at }) => at)).toEqual([7]);

  viewerState.search('ticks: 28.000');
  expect(viewerState.run.rows).toHaveLength(rowCount);
  expect(viewerState.found).toMatchObject({ rows: [], hiddenCount: 1 });
  viewerState.setFilter(NO_FILTER);
  expect(viewerState.found).toMatchObject({ rows: { length: 1 }, hiddenCount: 0 });
});

test('a crash and its restart both show what was lost', async () => {
  const { viewerState, recording } = await open(COUNTERS, COUNT);
  expect(readMemory(viewerState, 35)).toEqual([]);
  for (const type of ['crash', 'start']) {
    const moment = viewerState.run.moments.findLastIndex(({ event }) => event.type === type);
    const { changed, same } = compareRestart(viewerState.memory.findRestart([moment]));
    expect(changed.map(({ path, before, after }) => [path, before?.label, after?.label])).toEqual([
      ['createRaft.lost', '2', '0'],
      ['createRaft.timer.ticks', '4', '0'],
    ]);
    expect(same.map(({ path }) => path)).toContain('createRaft.kept');
  }
  const text = windowCodeLines(recording, { from: 40, to: 50 }, style).join('\n');
  expect(text).toContain('the crash and restart change createRaft.lost: 2 → 0');
  expect(text).toMatch(/changes createRaft.lost: 0 → 1 \(raft.ts:\d+\)/);
});

test('outside the recorded range, no value is shown', async () => {
  const { viewerState, recording } = await open(COUNTERS, COUNT, { range: { from: 15, to: 25 } });
  expect(readMemory(viewerState, 12)).toEqual([]);
  expect(readMemory(viewerState, 20)[0]).toContain('lost: 2');
  expect(viewerState.memory.listChanges(goTo(viewerState, 20)).map(describeChange)).toContain(
    'createRaft.lost: 1 → 2',
  );
  expect(readMemory(viewerState, 55)).toEqual([]);
  expect(viewerState.code?.gap).toContain('only in the range');
  expect(viewerState.memory.describe('n1', goTo(viewerState, 55)).disk[0].text).toBe('3');

  const shorter = { ...recording, memory: { ...recording.memory, from: 21 } };
  expect(windowCodeLines(shorter, {}, style).join('\n')).toContain('only from 21 ms to 25 ms');
});

test('a run that lacks its first events has the right memory for the rest', async () => {
  const { viewerState, trace } = await open(COUNTERS, COUNT, { tailSize: 10 });
  expect(trace.completeFrom).toBeGreaterThan(20);
  expect(viewerState.memory.listChanges(goTo(viewerState, 50)).map(describeChange)).toContain(
    'createRaft.lost: 0 → 1',
  );
  expect(readMemory(viewerState, 55)[0]).toContain('lost: 1, kept: 3');
  expect(viewerState.memory.disks.isComplete('n1')).toBe(false);
});

test('a value that is cut short says so', async () => {
  const start = `const list = Array(150).fill(0), text = 'x'.repeat(999);
    let deep = null; for (let i = 0; i < 50; i++) deep = { deep };
    for (let i = 0; i < 20; i++) void (async (n) => { await env.sleep(1000 + n); })(i);`;
  const { viewerState } = await open(start, 'return [list, text, deep];');
  const { lasting, skippedCalls } = viewerState.memory.describe('n1', goTo(viewerState, 0));
  const find = (name: string) => lasting[0].children.find((one) => one.name === name);
  expect(find('list').skipped).toBe(50);
  expect(find('text').text).toMatch(/x…x.*\(999 characters\)$/);
  let inner = find('deep');
  while (inner.hasChildren) [inner] = inner.children;
  expect(inner.text).toBe('(not recorded)');
  expect(skippedCalls).toBe(12);
});
