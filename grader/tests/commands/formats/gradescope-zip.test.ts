import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { createAutograder, gradescopeCommand } from '../../../cli/commands/gradescope.ts';
import { openOwnSalt } from '../../../course/own-salt.ts';
import { ROOT } from '../../../course/paths.ts';
import { linkPackages } from '../../support/link-packages.ts';
import { Gradescope } from '../../support/formats/schemas.ts';
import { createSharedFolder, writeFiles } from '../../support/temp-folder.ts';

const box = createSharedFolder('autograder-');
const inBox = (name: string): string => path.join(box, name);

/** Unpacks the zip as Gradescope does, but reuses the installed packages. */
beforeAll(() => {
  const zip = createAutograder('lab1a+lab1b', ['--only 1a-first-call', '--salt x']);
  writeFiles(inBox('source'), unzipSync(zip));
  linkPackages(inBox('source/course'));
});

/** Gradescope runs its autograders on Linux. */
const isWindows = process.platform === 'win32';

/** Runs the autograder on these files, and returns its results. */
function runAutograder(files: Readonly<Record<string, string>>) {
  fs.rmSync(inBox('submission'), { recursive: true, force: true });
  fs.rmSync(inBox('results'), { recursive: true, force: true });
  writeFiles(inBox('submission'), files);
  const env = { ...process.env, AUTOGRADER: box };
  const { status } = spawnSync('bash', [inBox('source/run_autograder')], { env, cwd: box });
  const results: unknown = JSON.parse(fs.readFileSync(inBox('results/results.json'), 'utf8'));
  return { ...Gradescope.parse(results), status };
}

const readSolution = (): Record<string, string> => {
  const folder = path.join(ROOT, 'solutions/lab1-rpc');
  const files = fs
    .readdirSync(folder)
    .filter((name) => name.endsWith('.ts') && name !== 'index.ts');
  return Object.fromEntries(
    files.map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]),
  );
};

test.skipIf(isWindows)(
  'files are graded whether submitted alone, in a clone or in any folder',
  () => {
    const files = readSolution();
    const alone = runAutograder(files);
    expect(alone.score).toBe(3);
    for (const folder of ['labs/lab1-rpc', 'course-main/labs/lab1-rpc', 'my-lab']) {
      const inFolder = Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]);
      expect(runAutograder(Object.fromEntries(inFolder)).score, folder).toBe(3);
    }
  },
);

test.skipIf(isWindows)('a missing file costs only the points that need it', () => {
  const { 'client.ts': client = '' } = readSolution();
  expect(runAutograder({ 'labs/lab1-rpc/client.ts': client }).score).toBe(3);
});

test.skipIf(isWindows)('an invalid submission gets an explanation', () => {
  const { score, output, status } = runAutograder({ 'essay.txt': 'It was late.' });
  expect([score, status]).toEqual([0, 0]);
  expect(output).toContain('is not a submission for lab1');
});

test.skipIf(isWindows)('an autograder that cannot start says that nothing was graded', () => {
  const start = inBox('source/course/grader/start.mjs');
  fs.renameSync(start, `${start}.away`);
  const { output, extra_data: extra, status } = runAutograder(readSolution());
  fs.renameSync(`${start}.away`, start);
  expect(output).toMatch(/^Not graded/);
  expect([extra, status]).toEqual([{ not_graded: true }, 2]);
});

test('a rejected upload for a sum of steps is out of the points of those steps', () => {
  const run = (...args: string[]): string =>
    spawnSync(process.execPath, ['grader/start.mjs', ...args], { cwd: ROOT, encoding: 'utf8' })
      .stdout;
  writeFiles(inBox('essay'), { 'essay.txt': 'It was late.' });
  const { score, of } = JSON.parse(
    run('grade', 'lab1b1+lab1b2', '--entry', inBox('essay'), '--json'),
  );
  expect(score).toBe(0);
  expect(run('gradescope', 'lab1b1+lab1b2', inBox('steps.zip'))).toContain(`points to ${of}.`);
});

test("an autograder gets the course's salt, which is never printed", () => {
  const file = inBox('new.zip');
  const start = [path.join(ROOT, 'grader/start.mjs'), 'gradescope', 'lab1a+lab1b', file];
  const { stdout } = spawnSync(process.execPath, start, { cwd: ROOT, encoding: 'utf8' });
  const script = unzipSync(fs.readFileSync(file))['run_autograder'];
  expect(strFromU8(script)).toContain(`--salt ${openOwnSalt()} `);
  expect(stdout).not.toContain(openOwnSalt());
  expect(stdout).toContain('autograder points to 55.');
});

test('a rebuilt autograder keeps its salt, and no other file is replaced', async () => {
  const build = (name: string, flags = {}) =>
    gradescopeCommand({ words: ['lab1a', inBox(name)], flags });
  const flag = `--salt 'it'\\''s old' `;
  writeFiles(box, { 'old.zip': zipSync({ run_autograder: strToU8(flag) }), 'other.zip': 'mine' });
  await build('old.zip');
  expect(strFromU8(unzipSync(fs.readFileSync(inBox('old.zip')))['run_autograder'])).toContain(flag);
  await expect(build('other.zip')).rejects.toThrow('not one of our autograders');
  await expect(build('short.zip', { salt: 'abc' })).rejects.toThrow('could guess this salt');
});

test("a budget must fit in Gradescope's longest timeout", async () => {
  const build = (budget: string) =>
    gradescopeCommand({ words: ['lab1a', inBox(`${budget}.zip`)], flags: { budget } });
  await expect(build('40m')).rejects.toThrow('Use at most 39m.');
  expect(fs.existsSync(inBox('40m.zip'))).toBe(false);
  expect(await build('39m')).toBe(0);
});

test('an autograder accepts --base solution, but no path', async () => {
  const build = (lab: string, base: string) =>
    gradescopeCommand({ words: [lab, inBox('base.zip')], flags: { base } });
  await build('lab4', 'solution');
  const { run_autograder: script } = unzipSync(fs.readFileSync(inBox('base.zip')));
  expect(strFromU8(script)).toContain(' --base solution ');
  await expect(build('lab4', 'labs/lab3-raft')).rejects.toThrow('must be solution or mine');
  await expect(build('lab3', 'solution')).rejects.toThrow("and lab3 doesn't");
});
