import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { createRandom } from '#harness';
import { createRunPage, readRunPage } from '../../../viewer/file/run-page-file.ts';
import type { RunDocument } from '../../../viewer/run-document.ts';
import { RecordedTrace } from '../../support/viewer/recorded-run.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

const folder = createSharedFolder('run-page-');

function createDocument({ events }: RecordedTrace): RunDocument {
  const runs = [{ name: 'Whole run', events, eventCount: events.length, digest: 'd' }];
  return { lab: 'lab1', scenario: '1a-<b>', title: 'a claim.', rules: [], runs };
}

const HOSTILE = '</script><script>alert(1)</script>';

test('runs round-trip through a page, and program output never appears as HTML', async () => {
  const shown = createDocument(new RecordedTrace().start('a').probe('a', HOSTILE, [HOSTILE]));
  const page = await createRunPage('lab1-rpc', shown);
  expect(page).not.toContain('alert(1)');
  expect(page).toContain('<title>1a-&#60;b&#62;</title>');
  expect(page.match(/<script/g)).toHaveLength(2);
  expect(page).toMatch(/default-src 'none'; script-src 'sha256-[^']+'; style-src 'sha256-[^']+'/);
  const file = path.join(folder, 'page.html');
  fs.writeFileSync(file, page);
  expect(readRunPage(file)).toEqual(shown);
});

test('a page from 1.3.0 keeps its recording', async () => {
  const shown = createDocument(new RecordedTrace().start('a'));
  const code = { sites: [{ owner: 2, isChange: true }], turns: [{ effects: [{ places: [] }] }] };
  const runs = shown.runs.map((run) => ({ ...run, name: 'Shortest run', code }));
  const file = path.join(folder, 'old.html');
  fs.writeFileSync(file, await createRunPage('lab1-rpc', { ...shown, runs }));
  const recording = {
    sites: [{ funcIndex: 2, isWrite: true }],
    turns: [{ effects: [{ stack: [] }] }],
  };
  expect(readRunPage(file)?.runs).toEqual([{ ...shown.runs[0], name: 'Shrunk run', recording }]);
});

test("a page from 3.0.0 doesn't say which code made which of an instant's prints", async () => {
  const shown = createDocument(new RecordedTrace().start('a'));
  const print = (event: string) => ({ type: 'say', event });
  const turns = [{ effects: [print('1 ms')] }, { effects: [print('2 ms'), print('2 ms')] }];
  const runs = shown.runs.map((run) => ({ ...run, recording: { turns } }));
  const file = path.join(folder, 'prints.html');
  fs.writeFileSync(file, await createRunPage('lab1-rpc', { ...shown, runs }));
  expect(readRunPage(file)?.runs[0].recording.turns).toEqual([
    turns[0],
    { effects: [], omittedEffects: 2 },
  ]);
});

test('a large run keeps all of its events', async () => {
  const run = new RecordedTrace().start('a');
  const random = createRandom('long', 'noise');
  for (let i = 0; i < 6000; i++)
    run.probe(
      'a',
      'noise',
      Array.from({ length: 40 }, () => Math.floor(random() * 1e9)),
    );
  const file = path.join(folder, 'long.html');
  fs.writeFileSync(file, await createRunPage('lab1-rpc', createDocument(run)));
  expect(fs.statSync(file).size).toBeGreaterThan(1_000_000);
  const [shown] = readRunPage(file)?.runs ?? [];
  expect(shown?.eventCount).toBe(6001);
  expect(shown?.events.length).toBe(6001);
  expect(shown?.events.at(-1)).toEqual(run.events.at(-1));
});

test('reading a missing or unrelated page returns undefined', () => {
  expect(readRunPage(path.join(folder, 'none.html'))).toBeUndefined();
  const file = path.join(folder, 'other.html');
  fs.writeFileSync(file, '<!doctype html><title>Another page</title>');
  expect(readRunPage(file)).toBeUndefined();
});
