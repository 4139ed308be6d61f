import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { encodeRecord } from '../../../../labs/harness/real/journal-file.ts';
import { openDataFolder } from '../../../cluster/data-folder.ts';
import { openStoredCluster, type WantedCluster } from '../../../cluster/stored-cluster.ts';
import { cluster as lab4 } from '../../../labs/lab4-kv/cluster.ts';
import { cluster as lab5 } from '../../../labs/lab5-sharding/cluster.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const CODE = 'save({ text: "a b" });';
const WANTED: WantedCluster = {
  servers: undefined,
  defaultServers: 3,
  sizes: [1, 2, 3, 4, 5, 6, 7],
  planNodes: lab4.planNodes,
  code: CODE,
  acceptsChanges: false,
};
const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5', 'c1'];

const open = (folder: string, changes: Partial<WantedCluster> = {}) =>
  openStoredCluster(folder, { ...WANTED, ...changes });

/** Writes what a run leaves behind. */
function writeDisks(nodes: readonly string[], folder = createTestFolder('disks-')): string {
  for (const node of nodes)
    writeFiles(folder, {
      [`${node}/journal-1`]: encodeRecord({ life: 1, saves: 1, cells: {} }),
      [`${node}/trace.jsonl`]: '{}\n',
      'program.js': CODE,
    });
  return folder;
}

/** Returns a folder after one complete run of five servers. */
function runOnce(): string {
  const folder = createTestFolder('disks-');
  const stored = open(folder, { servers: 5 });
  writeDisks(FIVE, folder);
  stored.recordEnd(1234);
  return folder;
}

test.each([
  ['with a record', runOnce],
  ['from an earlier release', () => writeDisks(FIVE)],
])('a folder %s decides the size', (_, create) => {
  const folder = create();
  for (const servers of [3, 7])
    expect(() => open(folder, { servers })).toThrow('contains disks for --nodes 5');
  expect([...open(folder).roles.keys()]).toEqual(FIVE);
  expect([...open(folder, { servers: 5 }).roles.keys()]).toEqual(FIVE);
});

test("Lab 5's folders with one server per group keep that layout", () => {
  const nodes = ['g1', 'g2', 'g3', 's1', 's2', 's3', 'k1', 'c1'];
  const wanted = { planNodes: lab5.planNodes, sizes: [1, 2, 3] };
  expect([...open(writeDisks(nodes), wanted).roles.keys()]).toEqual(nodes);
  expect(() => open(writeDisks([...nodes, 'g1a']), wanted)).toThrow("don't belong to one cluster");
});

test.each(['n2', 'n5', 'n5/journal-1'])('a folder without %s is rejected', (name) => {
  const folder = runOnce();
  fs.rmSync(path.join(folder, name), { recursive: true });
  expect(() => open(folder)).toThrow(`has no disk for ${name.slice(0, 2)}`);
});

test.each([
  ['an edit', 'save({ text: "a  b" });', CODE, 'The program has changed'],
  ['a damaged program.js', CODE, 'save({', 'program.js is missing or damaged'],
  ['a missing program.js', CODE, undefined, 'program.js is missing or damaged'],
])('after %s, a folder opens only on request, and loses its verdict', (_, code, last, error) => {
  for (const folder of [runOnce(), writeDisks(FIVE)]) {
    fs.rmSync(path.join(folder, 'program.js'));
    if (last) writeFiles(folder, { 'program.js': last });
    expect(() => open(folder, { code })).toThrow(error);
    expect(open(folder, { code, acceptsChanges: true }).earlier).toBeUndefined();
  }
});

test('comments, layout and file names are no change, so the verdict continues', () => {
  const code = `// labs/moved.ts\n/*! License */\nsave({\n  /** Why. */\n  text: 'a b',\n})`;
  expect(open(runOnce(), { code })).toMatchObject({ hasCodeChanged: false, earlier: { runs: 1 } });
});

test("2.1.0's record, which also names the program's folders, is continued", () => {
  const traces = { bytes: 18, endsAt: 5, runs: 2 };
  const record = { version: 1, servers: 5, authors: { lab4: 'solutions/lab4-kv' }, traces };
  const folder = writeFiles(writeDisks(FIVE), { 'cluster.json': JSON.stringify(record) });
  expect(open(folder).earlier).toEqual(traces);
});

test('traces continue only if the last run ended normally and they are unchanged', () => {
  const folder = runOnce();
  expect(open(folder).earlier).toMatchObject({ runs: 1, endsAt: 1234 });
  expect(open(folder).earlier).toBeUndefined();
  const other = runOnce();
  fs.rmSync(path.join(other, 'n1/trace.jsonl'));
  expect(open(other).earlier).toBeUndefined();
  expect(open(writeDisks(FIVE)).earlier).toBeUndefined();
});

test.each([
  ['{"version":1', 'is damaged'],
  ['null', 'is damaged'],
  ['{"version":2}', 'was written by a later version'],
])('the record %s is rejected, and left alone', (text, error) => {
  const folder = writeFiles(runOnce(), { 'cluster.json': text });
  expect(() => open(folder)).toThrow(error);
  expect(fs.readFileSync(path.join(folder, 'cluster.json'), 'utf8')).toBe(text);
});

test('disks of another lab or part, or of an unknown one, are rejected', () => {
  const folder = writeDisks(['n1']);
  expect(() => openDataFolder(folder, 'lab7a')).toThrow('no lab.txt');
  writeFiles(folder, { 'lab.txt': 'lab7b' });
  expect(() => openDataFolder(folder, 'lab7a')).toThrow('contains disks from lab7b');
});
