import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { gradescopeCommand } from '../../../cli/commands/gradescope.ts';
import { makeFolder, OLD_SALT, runClass, work, writeFiles } from '../../support/class/try-class.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

function createRepository(files = {}) {
  const top = makeFolder({ 'in/ada.zip': work(7), ...files });
  const git = (...args) => execFileSync('git', args, { cwd: top, encoding: 'utf8' });
  git('init', '-q');
  function listStaged() {
    git('add', '-A');
    return git('ls-files').trim().split('\n');
  }
  return { top, git, listStaged };
}

test('git stages no output, and the first run says what it hid', async () => {
  const { top, listStaged } = createRepository({
    'a [b]/grades.md': '',
    'roster.csv': 'Login\nada',
  });
  const flags = { out: `${top}/a [b]/grades.csv`, reports: `${top}/new/reports` };
  const notice = vi.spyOn(console, 'error').mockImplementation(() => {});
  await runClass(top);
  expect(notice.mock.calls.join()).toMatch(/Git now ignores grades\.csv\*.* roster\.csv/);
  await runClass(top, flags);
  notice.mockClear();
  writeFiles(top, { 'in/ada.zip': work(8) });
  await runClass(top, flags);
  expect(notice).not.toHaveBeenCalled();
  expect(listStaged()).toEqual(['a [b]/grades.md', 'in/ada.zip']);
});

test.each(['!*.json', '!*.csv', '!*.before*', '!*/'])(
  'a .gitignore with %s stops the run before it writes, until its advice is followed',
  async (rule) => {
    const { top, listStaged } = createRepository({ '.gitignore': `${rule}\n` });
    const run = () => runClass(top, { reports: `${top}/reports` });
    const { message } = await run().catch((error) => error);
    expect(fs.readdirSync(top).filter((name) => name.startsWith('grades'))).toEqual([]);

    fs.appendFileSync(`${top}/.gitignore`, message.split('.gitignore:\n')[1]);
    await run();
    writeFiles(top, { 'in/ada.zip': work(8) });
    await run();
    expect(listStaged()).toEqual(['.gitignore', 'in/ada.zip']);
  },
);

test.each([
  ['belongs to a colleague', 'GIT_TEST_ASSUME_DIFFERENT_OWNER', '1', 'safe.directory'],
  ["can't be read without git", 'PATH', 'nowhere', "Git isn't on the PATH"],
])('a repository that %s stops the run', async (_, variable, value, advice) => {
  const { top } = createRepository();
  // A CI server's own settings may trust every repository.
  vi.stubEnv('GIT_CONFIG_GLOBAL', `${top}/none`);
  vi.stubEnv('GIT_CONFIG_NOSYSTEM', '1');
  vi.stubEnv(variable, value);
  const flags = { salt: OLD_SALT };
  await expect(runClass(top, flags)).rejects.toThrow(advice);
  expect(fs.readdirSync(top).toSorted()).toEqual(['.git', 'in']);
  expect((await runClass(makeFolder({ 'in/ada.zip': work(7) }), flags)).scores).toEqual(['7']);
});

test('the staff may track a table, but not in a repository that has labs/', async () => {
  const { top, git, listStaged } = createRepository();
  await runClass(top);
  git('add', '-f', 'grades.csv', 'grades.ledger.json');
  writeFiles(top, { 'in/ada.zip': work(8) });
  expect((await runClass(top)).scores).toEqual(['8']);
  expect(listStaged()).toEqual(['grades.csv', 'grades.ledger.json', 'in/ada.zip']);

  writeFiles(top, { 'labs/README.md': '' });
  await expect(runClass(top)).rejects.toThrow('rm -r --cached grades.csv grades.ledger.json');
});

test("an autograder isn't written where git would stage it", async () => {
  const { top } = createRepository({ '.gitignore': '!*.zip\n' });
  const words = ['lab1a1', `${top}/new/autograder.zip`];
  await expect(gradescopeCommand({ words, flags: {} })).rejects.toThrow("Git doesn't ignore");
  expect(fs.existsSync(`${top}/new`)).toBe(false);
});
