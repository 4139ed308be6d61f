/** Reopens a `--data` folder after the student has edited their program. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { editFile } from '../../../tools/edit-source.ts';
import { readSampleProgram } from '../../support/sample-program.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';
import { connect, findPort, insist, listStoreFlags, startCommand } from './start-command.ts';

/** Returns the content and the modification time of each file. */
const readFolder = (folder: string) =>
  fs
    .readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .map((file) => [file, fs.statSync(file).mtimeMs, fs.readFileSync(file, 'latin1')]);

test('lab4: a comment is no change, but an edit needs --accept-changes', async () => {
  const files = readSampleProgram({ folder: 'lab4-kv' });
  const program = path.join(writeFiles(createTestFolder('program-'), files), 'labs/lab4-kv');
  const folder = createTestFolder('changed-');
  const start = async (...flags: string[]) =>
    startCommand(
      'lab4',
      '--entry',
      program,
      '--trust',
      '--base',
      'solution',
      '--data',
      folder,
      ...flags,
      ...(await listStoreFlags(3)),
    );
  const first = await start();
  await insist(await connect(first), 'SET', 'apples', '7');
  await first.quit();

  const clerk = path.join(program, 'kv-clerk.ts');
  editFile(clerk, 'The index of the server', 'The number of the server');
  const commented = await start();
  await findPort(commented);
  expect((await commented.quit()).verdict).toContain('in 2 runs on this folder');

  editFile(clerk, 'PAUSE: Millis = 20', 'PAUSE: Millis = 25');
  const before = readFolder(folder);
  const stopped = await start();
  expect(await stopped.closed).toEqual([2, null]);
  expect(stopped.out).toMatch(/^The program has changed [^]* add --accept-changes/);
  expect(readFolder(folder)).toEqual(before);

  // The flag is needed only once.
  for (const flags of [['--accept-changes'], []]) {
    const edited = await start(...flags);
    expect(await insist(await connect(edited), 'GET', 'apples')).toBe('7');
    expect(await edited.quit()).toEqual({
      code: 0,
      verdict: expect.stringContaining('not checked'),
    });
  }
});
