/** Infrastructure faults while grading a class must not change the resulting table. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { readCourseVersion } from '../../../../class/grading/course-version.ts';
import { SECRET_VARIABLE } from '../../../../class/queue/wire.ts';
import { ROOT } from '../../../../course/paths.ts';
import { DATABASES } from '../../class/databases.ts';
import { broken, makeClass, renamed, unchanged } from '../../class/make-class.ts';
import { bundleWorker } from '../../class/bundle-worker.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { until } from '../../../support/until.ts';
import { canSeeProcesses, listChildren, pause, signal, waitForChild } from './processes.ts';
import { runCommand } from '../../../../cli/main.ts';
import { sumPoints } from '../../../support/sum-points.ts';

const POINTS = await sumPoints('lab1', '1a-first-call');

/**
 * Adds characters that PostgreSQL rejects in JSON, both to a program's source and to an error that
 * the program throws.
 */
const odd = (file: string, text: string): string =>
  file === 'client.ts' ? `${text}\n// \0\nthrow new Error('\\ud800\\0');` : text;
const students = { ada: unchanged, bob: broken, cy: odd, di: renamed, ed: unchanged };
const top = makeClass(students, createSharedFolder('class-'));
const tableOf = (name: string): string => path.join(top, `${name}.csv`);
const journalOf = (name: string): string => path.join(top, `${name}.jsonl`);
const readTable = (name: string): string => fs.readFileSync(tableOf(name), 'utf8');
const countGrades = (name: string): number =>
  fs.existsSync(journalOf(name))
    ? fs.readFileSync(journalOf(name), 'utf8').split('"key"').length - 1
    : 0;

function gradeClass(name: string, ...flags: string[]): Promise<number> {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  vi.spyOn(console, 'error').mockImplementation(() => {});
  const seeds = ['--seeds', '1', '--salt', 'the salt of every table'];
  const usual = ['--only', '1a-first-call', ...seeds, '--out', tableOf(name)];
  return runCommand('class', [path.join(top, 'submissions'), 'lab1', ...usual, ...flags]);
}

const workers: ChildProcess[] = [];
let undisturbed = '';
beforeAll(async () => {
  await gradeClass('undisturbed');
  undisturbed = readTable('undisturbed');
});
afterEach(() => {
  for (const worker of workers.splice(0)) worker.kill('SIGKILL');
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Kills the grader's next host process and its bundler. */
async function killHelpers(grader: number, known: readonly number[] = []): Promise<void> {
  const host = await until(() =>
    listChildren(grader, 'host.mjs').find((pid) => !known.includes(pid)),
  );
  for (const pid of [host, ...listChildren(grader, '--service')]) signal(pid, 'SIGKILL');
}

test('the fault-free run has both passing and failing grades', () => {
  expect(undisturbed.match(/^\w+,\d/gm)).toEqual([
    `ada,${POINTS}`,
    'bob,0',
    'cy,0',
    `di,${POINTS}`,
    `ed,${POINTS}`,
  ]);
});

test.runIf(canSeeProcesses)('local grading survives a killed bundler and host', async () => {
  const known = listChildren(process.pid, 'host.mjs');
  const graded = gradeClass('here');
  await killHelpers(process.pid, known);
  expect(await graded).toBe(0);
  expect(readTable('here')).toBe(undisturbed);
});

test('a full disk or a false zero from 1.0.0 is regraded on the next run', async () => {
  const why = 'something in it is very large, or nested without end';
  const remarks = [
    `The program cannot be built, so nothing was graded: the submission could not be read: ${why}`,
  ];
  const lines = fs
    .readFileSync(journalOf('undisturbed'), 'utf8')
    .split('\n')
    .map((text) => {
      if (!text.includes('"student":"di"')) return text;
      const line = JSON.parse(text) as { result: object };
      return JSON.stringify({ ...line, result: { ...line.result, score: 0, remarks } });
    });
  fs.writeFileSync(journalOf('old'), lines.join('\n'));
  const full = vi.spyOn(fs, 'mkdtempSync').mockImplementation(() => {
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  });
  expect(await gradeClass('old')).toBe(2);
  expect(readTable('old')).toMatch(/^di,,.*not graded: the disk is full/m);
  full.mockRestore();
  expect(await gradeClass('old')).toBe(0);
  expect(readTable('old')).toBe(undisturbed);
});

// Skip silently if a database isn't installed, since the queue tests already report that.
describe.each(DATABASES)('on $name', ({ name, missing, start }) => {
  test.runIf(canSeeProcesses && missing === undefined)(
    'signed queue grading survives bundler, host, worker and database faults',
    async ({ onTestFinished }) => {
      vi.stubEnv(SECRET_VARIABLE, 'a secret for this test');
      const database = await start();
      onTestFinished(() => database.stop());
      const args = [await bundleWorker(), database.url, readCourseVersion()];
      const startWorker = (): number => {
        workers.push(spawn(process.execPath, args, { cwd: ROOT, stdio: 'ignore' }));
        return workers.at(-1)?.pid as number;
      };
      const graded = gradeClass(name, '--queue', database.url);
      const first = startWorker();
      await waitForChild(first, 'host.mjs');
      signal(first, 'SIGKILL');
      await once(workers[0] as ChildProcess, 'exit');
      const second = startWorker();
      await killHelpers(second);
      await until(() => countGrades(name) > 0);
      // Pause for longer than the queue's worker timeout.
      const paused = pause(second, 4000);
      await pause(database.pid(), 1000);
      await database.crash();
      expect(countGrades(name)).toBeLessThan(5);
      await paused;
      await database.start();
      expect(await graded).toBe(0);
      expect(readTable(name)).toBe(undisturbed);
      expect(countGrades(name)).toBe(5);
    },
  );
});
