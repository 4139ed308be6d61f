import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

// Like a download, this copy has no git history.
const course = new Course().skipTypeCheck();

const readKept = (out: string, file: string): string =>
  course.read(`${/\.grades\/before-reset\/\S+Z/.exec(out)?.[0]}/${file}`);

test('reset restores the skeleton and backs up the old file', async () => {
  const file = 'labs/lab2-mapreduce/worker.ts';
  const skeleton = course.read(file);
  course.write(file, 'mine');
  const { code, out } = await course.run(['reset', 'lab2a', '--yes']);
  expect([code, course.read(file), readKept(out, file)]).toEqual([0, skeleton, 'mine']);
});

test('a backup that has no progress record is restored, and a wrong name lists it', async () => {
  const [file, backup] = ['labs/lab6-gossip/merge.ts', '.grades/before-reset/old'];
  fs.mkdirSync(course.path(`${backup}/labs/lab6-gossip`), { recursive: true });
  course.write(`${backup}/${file}`, 'mine');
  expect(await course.run(['reset', 'lab6', '--restore', 'odd', '--yes'])).toEqual({
    code: 2,
    out: expect.stringContaining('npm run reset lab6 -- --restore old\n'),
  });
  const { code } = await course.run(['reset', 'lab6', '--restore', backup, '--yes']);
  expect([code, course.read(file)]).toEqual([0, 'mine']);
});

test("a folder that has the name of an answer's file is backed up", async () => {
  const file = 'labs/lab1-rpc/retry-timeout.ts/notes.txt';
  fs.mkdirSync(course.path('labs/lab1-rpc/retry-timeout.ts'));
  course.write(file, 'mine');
  const { out } = await course.run(['reset', 'lab1e3', '--answer', '--yes']);
  expect(out).toMatch(/retry-timeout\.ts +replaced: has your own work/);
  expect(readKept(out, file)).toBe('mine');
});

test('the suggested command restores edited, broken and deleted given files', async () => {
  const [changed, broken, deleted] = ['node.ts', 'types.ts', 'bank.ts'].map(
    (name) => `labs/lab1-rpc/${name}`,
  ) as [string, string, string];
  const files = [changed, broken, deleted, 'labs/lab1-rpc/client.ts'];
  const texts = files.map((file) => course.read(file));
  course.write(changed, `${texts[0]}// mine\n`);
  const graded = await course.run(['grade', '1a-first-call']);
  const advice = /^ *npm run (reset.*)$/m.exec(graded.out)?.[1] ?? '';
  course.write(broken, 'export const {');
  fs.rmSync(course.path(deleted));
  const { code, out } = await course.run(advice.split(' '));
  expect([code, ...files.map((file) => course.read(file))]).toEqual([0, ...texts]);
  expect(readKept(out, changed)).toBe(`${texts[0]}// mine\n`);
});

test('the harness is restored from any commit that has it, even after a push', async () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=x', '-c', 'user.email=x@example.org', ...args], {
      cwd: course.folder,
    });
  const [file, added] = ['labs/harness/world/network.ts', 'labs/harness/mine.ts'];
  const given = course.read(file);
  course.write(file, `${given}// mine\n`);
  const refused = await course.run(['reset', '--given']);
  expect(refused).toEqual({
    code: 2,
    out: expect.stringContaining(`missing the original of ${file}`),
  });
  git('init', '--quiet');
  for (const text of [given, `${given}// mine\n`]) {
    course.write(file, text);
    git('add', file);
    git('commit', '--quiet', '--no-gpg-sign', '--message', 'Work');
  }
  git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  course.write(added, 'mine');
  const { code, out } = await course.run(['reset', '--given']);
  expect([code, course.read(file), readKept(out, added)]).toEqual([0, given, 'mine']);
  expect(fs.existsSync(course.path(added))).toBe(false);
});
