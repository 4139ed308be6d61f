import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../../cli/main.ts';
import { GRADES_FOLDER } from '../../../../course/paths.ts';
import { captureOutput } from '../../../support/capture-output.ts';

const runMatrix = (word: string) =>
  captureOutput(() =>
    runCommand('matrix', ['lab2', '--mutant', word, '--salt', 'x', '--jobs', '1']),
  );

const findTableTime = () =>
  fs.statSync(path.join(GRADES_FOLDER, 'matrix/lab2.md'), { throwIfNoEntry: false })?.mtimeMs;

test("--mutant runs only the matching mutants, and leaves the lab's table alone", async () => {
  const before = findTableTime();
  const { code, lines } = await runMatrix('sorts-nothing');
  expect(lines).toEqual([
    expect.stringMatching(/^✓ ✓ a4-sorts-nothing +2a-/),
    expect.stringMatching(/^1 of 1 killed as declared.*--salt x$/),
  ]);
  expect([code, findTableTime()]).toEqual([0, before]);
});

test('a word that matches no mutant is an error', async () => {
  await expect(runMatrix('zzz')).rejects.toThrow('No mutant of lab2 has "zzz" in its name.');
});
