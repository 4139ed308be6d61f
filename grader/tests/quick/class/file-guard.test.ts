import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, test } from 'vitest';
import { FileGuard } from '../../../class/job/file-guard.ts';
import { writeLabs } from '../../../uploads/submission/unpack-labs.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

let [folder, file] = ['', ''];
let guard: FileGuard;
const write = (text: string): void => {
  fs.writeFileSync(file, text);
  fs.utimesSync(file, 1000, 1000);
};
const grade = (): Promise<number> => guard.run(async () => 3);

beforeEach(async () => {
  folder = path.join(createTestFolder('guard-'), 'suite');
  file = path.join(folder, 'test.ts');
  fs.mkdirSync(folder);
  write('old');
  guard = new FileGuard([file]);
  await sleep(20); // File times are coarse.
});

test.each([
  ['an edit', () => write('new'), () => write('old')],
  ['a deletion', () => fs.rmSync(file), () => write('old')],
  ['a move', () => fs.renameSync(folder, `${folder}2`), () => fs.renameSync(`${folder}2`, folder)],
])('%s during grading is detected, even if it is undone', async (_, change, undo) => {
  const work = async (): Promise<void> => [change, undo].forEach((step) => step());
  await expect(guard.run(work)).rejects.toThrow('changed during grading');
  change();
  await expect(grade()).rejects.toThrow('test.ts');
  undo();
  expect(await grade()).toBe(3);
});

test('other files in the folder may change', async () => {
  await expect(guard.run(async () => fs.writeFileSync(`${file}.swp`, ''))).resolves.toBeUndefined();
});

test("no files are written if any path escapes the lab's folder", () => {
  for (const name of ['../../../x.ts', 'a/../../x.ts', '../lab1-rpc2/x.ts', '', file]) {
    const labs = { lab1: { 'client.ts': '', [name]: '' } };
    expect(() => writeLabs(path.join(folder, 'job'), labs)).toThrow("outside its lab's folder");
  }
  expect(fs.readdirSync(folder)).toEqual(['test.ts']);
});
