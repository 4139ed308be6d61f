import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HISTORY_EXAMPLE } from '../../../cli/declarations/maintainers.ts';
import { main } from '../../../cli/main.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

let folder = '';
const lines: string[] = [];
beforeEach(() => {
  folder = createTestFolder('histories-');
  lines.length = 0;
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((line) => void lines.push(String(line)));
});
afterEach(() => void vi.restoreAllMocks());

const save = (name: string, content: unknown): void =>
  fs.writeFileSync(path.join(folder, `${name}.json`), JSON.stringify(content));

const write = { client: 0, op: 'put', input: 1, output: null, call: 0, return: 1 };
const read = { client: 1, op: 'get', input: null, output: null, call: 2, return: 3 };
const staleRead = { name: 'stale', model: 'register', expected: false, ops: [write, read] };

test('each history gets a line with its actual and expected verdicts', async () => {
  save('stale', staleRead);
  save('lost', {
    ...staleRead,
    name: 'lost',
    expected: true,
    ops: [{ ...write, return: null }, read],
  });
  expect(await main(['linearizable', folder])).toBe(0);
  expect(lines).toEqual([
    expect.stringMatching(/^✓ lost {2}linearizable +as expected {2}[\d.]+ ms$/),
    expect.stringMatching(
      /^✓ stale {2}not linearizable +as expected .* read null, but client 0 had written/,
    ),
    '2 of 2 histories as expected',
  ]);
});

test('an unexpected verdict exits with 1', async () => {
  save('stale', { ...staleRead, expected: true });
  expect(await main(['linearizable', folder])).toBe(1);
  expect(lines[0]).toMatch(/^✗ stale {2}not linearizable +expected: linearizable/);
});

test('an invalid history exits with 2, and the error locates the problem', async () => {
  expect(await main(['linearizable', path.join(folder, 'none')])).toBe(2);
  expect(await main(['linearizable', folder])).toBe(2);
  save('early', { ...staleRead, ops: [write, { ...read, return: 1 }] });
  expect(await main(['linearizable', folder])).toBe(2);
  save('early', { ...staleRead, ops: [{ ...write, op: 'pop' }] });
  expect(await main(['linearizable', folder])).toBe(2);
  expect(lines).toEqual([
    expect.stringMatching(/^There is no file or folder .*none\.$/),
    expect.stringMatching(/^No history found in /),
    expect.stringMatching(
      /early\.json is not a history: operation 1 returned before it was called\.$/,
    ),
    expect.stringMatching(/early\.json is not a history: at ops\.0\.op, /),
  ]);
});

test('the checker is compared with brute force', async () => {
  expect(await main(['linearizable', '--fuzz', '500'])).toBe(0);
  expect(lines).toEqual([
    expect.stringMatching(/^✓ 500 random histories .* agree/),
    expect.stringMatching(/^✓ 500 random histories of transactions .* agree/),
  ]);
});

test('the example history in the help is valid', async () => {
  save('example', JSON.parse(HISTORY_EXAMPLE.join('')));
  expect(await main(['linearizable', folder])).toBe(0);
  expect(lines[0]).toMatch(/^✓ a lost write {2}not linearizable/);
});
