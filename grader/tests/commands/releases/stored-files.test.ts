import fs from 'node:fs';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { UpdatedClone } from '../../support/releases/updated-clone.ts';

const clone = new UpdatedClone('1.0.0');
beforeEach(() => clone.reset());
afterAll(() => clone.remove());

const STORED = ['.grades/lab3.json', '.grades/failures/3a-minority.json'];

function rewrite(file: string, change: (text: string) => string | Buffer): void {
  fs.writeFileSync(clone.path(file), change(clone.read(file)));
}

test.each([
  ['truncated', (text: string) => text.slice(0, 200), 'it is not JSON.'],
  ['malformed', (text: string) => text.replace('"lab": "lab3"', '"lab": 3'), 'damaged at lab'],
])('a report or failure that is %s gets a warning, and is preserved', async (_, damage, said) => {
  for (const file of STORED) rewrite(file, damage);
  fs.writeFileSync(clone.path(`${STORED[0]}.damaged`), 'from before');
  const damaged = STORED.map((file) => clone.read(file));
  const progress = await clone.type('progress');
  expect([progress.code, progress.stderr]).toEqual([0, expect.stringContaining(said)]);
  const { code, stderr } = await clone.type('grade 3a-minority --seeds 2');
  expect(code).toBe(0);
  expect(stderr).toContain('It was renamed to lab3.json.damaged-2.');
  expect(stderr).toContain('It was renamed to 3a-minority.json.damaged.');
  expect([clone.read(`${STORED[0]}.damaged-2`), clone.read(`${STORED[1]}.damaged`)]).toEqual(
    damaged,
  );
  expect((await clone.type('progress')).stderr).toBe('');
});

test('files in a newer format are reported and left untouched', async () => {
  for (const file of STORED) rewrite(file, (text) => text.replace('"version": 1', '"version": 2'));
  const newer = STORED.map((file) => clone.read(file));
  clone.makeMistake();
  for (const [line, code] of [
    ['grade 3a-minority', 1],
    [`grade 3a-minority --verify ${STORED[0]}`, 2],
    [`replay ${STORED[1]}`, 2],
  ] as const) {
    const printed = await clone.type(line);
    expect(printed.stderr, line).toContain('A newer release wrote it, so update the course.');
    expect(printed.code, line).toBe(code);
  }
  expect(STORED.map((file) => clone.read(file))).toEqual(newer);
});

test('files resaved by an editor or PowerShell still load', async () => {
  // The lab whose report was written last is the current one.
  for (const file of STORED) rewrite(file, (text) => text);
  const before = await clone.type('progress');
  rewrite('.grades/steps.txt', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`);
  for (const file of ['.grades/scores.txt', ...STORED])
    rewrite(file, (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'));
  expect(await clone.type('progress')).toEqual(before);
  expect((await clone.type(`replay ${STORED[1]}`)).stderr).toBe('');
});

test('a truncated line in a record is reported, and affects no other line', async () => {
  rewrite('.grades/scores.txt', (text) => `${text}lab1`);
  await clone.type('grade lab1b --jobs 1');
  const { stdout, stderr } = await clone.type('progress');
  expect(stderr).toMatch(/^\.grades\/scores\.txt is damaged or from a newer release \(line \d+\)/);
  expect(stdout).toMatch(/Lab 1 .* A ✓ {2}B ✓/);
  expect(clone.read('.grades/scores.txt')).toMatch(/^lab1\nlab1B \d+$/m);
});
