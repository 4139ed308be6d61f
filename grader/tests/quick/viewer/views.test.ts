import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Plain } from '#harness';
import { gradingFolder } from '../../../course/paths.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { LABS } from '../../../labs/index.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { RecordedTrace } from '../../support/viewer/recorded-run.ts';

const loadView = async (folder: string): Promise<LabView> =>
  ((await import(`../../../labs/${folder}/view.ts`)) as { view: LabView }).view;

type Card = { readonly [line: string]: string };

/** Returns the contents of the state cards at the end of a run. */
function readCards({ initialState, follow, describeState }: LabView, { events }: RecordedTrace) {
  const state = events.reduce((before, event) => follow(before, event), initialState);
  const nodes = [...new Set(events.flatMap((event) => ('node' in event ? [event.node] : [])))];
  return describeState(state, nodes).map(({ title, summary, badge, lines }): Card => ({
    title,
    summary,
    ...(badge && { badge: badge.text }),
    ...Object.fromEntries(
      lines.map(({ name, chips }) => [
        name,
        chips.map(({ text, stage = 'kept' }) => `${text}: ${stage}`).join(', '),
      ]),
    ),
  }));
}

const labsWithView = LABS.filter((lab) => fs.existsSync(path.join(gradingFolder(lab), 'view.ts')));

test.each(labsWithView)(
  'the $id view refers only to rules that exist in its lab',
  async ({ id, folder }) => {
    const { checks = {} } = await loadView(folder);
    const { rules } = (await loadKit(id)).rules;
    const named = Object.values(checks).flat();
    const unknown = named.filter(
      (one) => !one.includes('/') && !rules.some((rule) => rule.id === one),
    );
    expect(unknown).toEqual([]);
  },
);

describe('in the Lab 3 view', () => {
  const call = { kind: 'rpc', method: 'AppendEntries', call: 1 };
  const entries = ['x1', 'x2'].map((command) => ({ term: 1, command }));
  const log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries };
  const place = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 1 };
  const args = { term: 1, leaderId: 'n1', entries, ...place };

  test('entries are shown as they are saved and applied', async () => {
    const view = await loadView('lab3-raft');
    const run = new RecordedTrace().start('n1').start('n2');
    const readLog = () => readCards(view, run)[1]['saved log'];
    run.deliver(run.send('n1', 'n2', { ...call, args }));
    const { delivery = 0 } = run.events.at(-1) as { delivery?: number };
    const save = { node: 'n2', life: 1, save: 1, cells: { log } };
    run.emit({ type: 'save', ...save, bytes: 0 });
    expect(readLog()).toBe('x1: begun, x2: begun');
    run.emit({ type: 'durable', ...save });
    expect(readLog()).toBe('x1: kept, x2: kept');
    const reply = { term: 1, success: true };
    run.send('n2', 'n1', { ...call, kind: 'rpc-reply', delivery, reply });
    // Only the follower knows whether it has advanced its commit index.
    expect(readLog()).toBe('x1: kept, x2: kept');
    run.probe('n2', 'apply', { index: 1, command: 'x1' });
    expect(readLog()).toBe('x1: done, x2: kept');
  });

  test("a leader's card has what it sent, and what was acknowledged in this term", async () => {
    const view = await loadView('lab3-raft');
    const run = new RecordedTrace().start('n1').save('n1', { currentTerm: 1, votedFor: 'n1' });
    const readFollowers = () =>
      ['last sent', 'acknowledged'].map((name) => readCards(view, run)[0][name]);
    const answer = (number: number, reply: Plain): void => {
      run.deliver(run.send('n2', 'n1', { ...call, kind: 'rpc-reply', call: number, reply }));
    };
    run.send('n1', 'n2', { ...call, args });
    run.send('n1', 'n2', { ...call, call: 2, args: { ...args, prevLogIndex: 2, entries: [] } });
    expect(readFollowers()).toEqual(['n2 from 3: kept', undefined]);
    answer(2, { term: 1, success: false });
    expect(readFollowers()).toEqual(['n2 from 3: kept', undefined]);
    answer(1, { term: 1, success: true });
    expect(readFollowers()).toEqual(['n2 from 3: kept', 'n2 up to 2: kept']);
    run.emit({ type: 'crash', node: 'n1', life: 1 });
    expect(readFollowers()).toEqual([undefined, undefined]);
  });

  test('a trimmed log is shown with its snapshot, or without one', async () => {
    const view = await loadView('lab3-raft');
    const run = new RecordedTrace().start('n1').save('n1', { log });
    const readSnapshot = () => readCards(view, run)[0]['saved snapshot'];
    expect(readSnapshot()).toBeUndefined();
    run.save('n1', { log: { lastIncludedIndex: 2, lastIncludedTerm: 1, entries: [] } });
    expect(readSnapshot()).toBe('');
    run.save('n1', { snapshot: { lastIncludedIndex: 2, lastIncludedTerm: 1, data: null } });
    expect(readSnapshot()).toBe('up to 2: kept');
    const cells = { snapshot: { lastIncludedIndex: 4, lastIncludedTerm: 1, data: null } };
    run.emit({ type: 'save', node: 'n1', life: 1, save: 9, cells, bytes: 0 });
    expect(readSnapshot()).toBe('up to 4: begun');
  });

  test("a PreVote's proposed term doesn't become the server's term", async () => {
    const run = new RecordedTrace().start('n1').save('n1', { currentTerm: 1, votedFor: null });
    const preVote = { ...call, method: 'PreVote' };
    run.send('n1', 'n2', { ...preVote, args: { term: 2 } });
    run.send('n1', 'n2', { ...preVote, kind: 'rpc-reply', reply: { term: 2, voteGranted: true } });
    expect(readCards(await loadView('lab3-raft'), run)[0]).toMatchObject({ badge: 'saved term 1' });
  });

  test('a card says what a server did, and not what role it should have now', async () => {
    const view = await loadView('lab3-raft');
    const run = new RecordedTrace().start('n1').save('n1', { currentTerm: 1, votedFor: 'n1' });
    run.send('n1', 'n2', { ...call, args });
    expect(readCards(view, run)[0]).toMatchObject({
      summary: 'led term 1',
      badge: 'saved term 1',
      'saved vote': 'n1: kept',
    });
    run.save('n1', { currentTerm: 2, votedFor: null });
    expect(readCards(view, run)[0]).toMatchObject({ summary: 'led term 1', badge: 'saved term 2' });
    run.send('n1', 'n2', { ...call, args: { ...args, term: 2 } });
    expect(readCards(view, run)[0]).toMatchObject({ summary: 'led term 2' });
  });
});

test('the Lab 4 view knows a client in an excerpt that lacks its start', async () => {
  const run = new RecordedTrace().start('c1').start('n1');
  const cards = readCards(await loadView('lab4-kv'), run);
  expect(cards.map(({ summary }) => summary)).toEqual(['client', '']);
});

test('the default view shows the contents of each disk', async () => {
  const { view } = await import('../../../viewer/plain-view.ts');
  const run = new RecordedTrace().start('a').save('a', { memory: { tasks: 2 } });
  const card = { title: 'a', summary: '', memory: 'tasks: 2: kept' };
  expect(readCards(view as LabView, run)).toEqual([card]);
});

test("the Lab 7 view shows each server's most recently saved cells", async () => {
  const view = await loadView('lab7-project');
  const run = new RecordedTrace().start('n1').start('n2').save('n1', { promised: 1, gone: 1 });
  for (let slot = 1; slot <= 7; slot++) run.save('n1', { [`vote ${slot}`]: 'v' });
  run.save('n1', { promised: 2, gone: null });
  run.emit({ type: 'save', node: 'n2', life: 1, save: 1, cells: { promised: 2 }, bytes: 0 });
  const [first, second] = readCards(view, run);
  expect(first).toMatchObject({ promised: '2: kept', 'older cells': '2: kept' });
  expect(first).not.toHaveProperty('gone');
  expect(second).toEqual({ title: 'n2', summary: '', disk: '' });
});

test("the Lab 1 view shows the bank's disk and each client's calls", async () => {
  const run = new RecordedTrace().start('bank').start('c1');
  expect(readCards(await loadView('lab1-rpc'), run)[0].summary).toBe('');
  const asked = { node: 'c1', life: 1, call: 1, method: 'call' };
  const args = [0, 'bank', 'deposit', { memo: 'm1', account: 'bob', amount: 3 }, {}];
  run.emit({ type: 'invoke', ...asked, args });
  run.save('bank', { books: { balances: { bob: 3 }, receipts: 1 } });
  expect(readCards(await loadView('lab1-rpc'), run)).toEqual([
    { title: 'bank', summary: 'server', books: 'bob 3: kept, 1 receipt: kept' },
    { title: 'c1', summary: 'client', calls: 'deposit m1 bob 3: begun' },
  ]);
});

test('the Lab 2 view shows a file as complete once it has no writers', async () => {
  const run = new RecordedTrace().start('files').start('w1');
  run.probe('files', 'job', { app: 'wordCount', inputs: { 'file-0': 'a' }, reducers: 1 });
  run.probe('w1', 'map', { input: 'file-0' }).probe('w1', 'mapped', { input: 'file-0' });
  const output = { name: 'out-0', text: 'a 1', by: 'w1', how: 'write', from: null };
  run.probe('files', 'output', { ...output, writers: ['w1'] });
  const view = await loadView('lab2-mapreduce');
  const job = { title: 'job', summary: '1 of 1 files mapped at least once', input: 'file-0: done' };
  expect(readCards(view, run)[0]).toEqual({ ...job, output: 'out-0: begun' });
  run.probe('files', 'output', { ...output, writers: [] });
  expect(readCards(view, run)[0]).toEqual({ ...job, output: 'out-0: done' });
});

test('the Lab 5 view shows the latest migration step that each group has confirmed', async () => {
  const view = await loadView('lab5-sharding');
  const run = new RecordedTrace().start('g1');
  expect(readCards(view, run)).toEqual([{ title: 'g1', summary: '' }]);
  run.probe('g1', 'role', { role: 'server', group: 'g1', servers: ['g1'], directory: ['s1'] });
  let calls = 0;
  const ask = (method: string, num: number, status = 'ok'): string[] => {
    const call = { method, call: ++calls };
    run.send('k1', 'g1', { kind: 'rpc', ...call, args: { shard: 0, num, state: null } });
    run.send('g1', 'k1', { kind: 'rpc-reply', ...call, reply: { status, state: null } });
    return Object.keys(readCards(view, run)[0]).filter((name) => name.startsWith('confirmed'));
  };

  expect(ask('InstallShard', 1, 'not-leader')).toEqual([]);
  expect(ask('InstallShard', 1)).toEqual(['confirmed install']);
  expect(ask('FreezeShard', 2)).toEqual(['confirmed freeze']);
  expect(ask('DeleteShard', 2)).toEqual(['confirmed delete']);
  expect(ask('FreezeShard', 2)).toEqual(['confirmed delete']);
  expect(ask('InstallShard', 1)).toEqual(['confirmed delete']);
});
