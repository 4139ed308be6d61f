import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ClassTask } from '../../../class/grading/grade-class.ts';
import { createJob, jobKey, type JobResult } from '../../../class/job/grade-job.ts';
import { openQueue, openWorker } from '../../../class/queue/connect.ts';
import { jobPriority, runOnQueue } from '../../../class/queue/run-on-queue.ts';
import * as wire from '../../../class/queue/wire.ts';
import { ROOT } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { until } from '../../support/until.ts';
import { makeClass, unchanged } from './make-class.ts';
import { QUEUE_TEST_COURSE } from './queue-worker.ts';
import type { PrivateDatabase } from '../../../class/queue/start-postgres.ts';
import type { RetryOptions } from '../../../class/queue/retrying-queue.ts';
import { canSeeProcesses, pause } from '../engine/parent/processes.ts';
import { reportMissingTool } from '../../support/missing-tool.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';
import { bundleWorker } from './bundle-worker.ts';
import { DATABASES } from './databases.ts';
import { runCommand } from '../../../cli/main.ts';
import { sumPoints } from '../../support/sum-points.ts';

const POINTS = await sumPoints('lab1', '1a-first-call');

for (const { name, missing } of DATABASES)
  if (missing !== undefined) reportMissingTool(`Tests of the queue on ${name}`, missing);

let database: PrivateDatabase;
const children: ChildProcess[] = [];
beforeEach(() => void vi.stubEnv(wire.SECRET_VARIABLE, 'shared'));
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function start(...args: string[]): ChildProcess {
  const child = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'ignore', 'pipe'] });
  children.push(child);
  return child;
}

const createTask = (index: number): ClassTask => {
  const files = { lab1: { 'client.ts': String(index) } };
  const job = createJob({ lab: findLab('lab1') }, files, {}, QUEUE_TEST_COURSE);
  const student = `s${index}`;
  return { student, column: 'lab1', key: jobKey(job), job, at: index, isRegrade: false };
};

/** Runs tasks on the queue, and returns each one's score or error message. */
async function runTasks(tasks: ClassTask[], patience: RetryOptions = {}): Promise<unknown[]> {
  const ends: unknown[] = [];
  await runOnQueue(database.url, { say: () => {}, ...patience })(tasks, (_, result) => {
    ends.push(result instanceof Error ? result.message : result.score);
  });
  return ends;
}

/** Runs tasks with a worker in this process. */
async function runWith(tasks: ClassTask[], perform: () => JobResult): Promise<unknown[]> {
  const worker = openWorker(database.url, QUEUE_TEST_COURSE, async () => perform());
  worker.on('error', () => {});
  return runTasks(tasks).finally(() => worker.close(true));
}

const SEVEN: JobResult = { score: 7, of: 100, scenarios: [], remarks: ['\0\uD800'] };

function useDatabase({ missing, start: startDatabase }: (typeof DATABASES)[number]): void {
  beforeEach((context) => context.skip(missing !== undefined, missing));
  if (missing !== undefined) return;
  beforeAll(async () => {
    database = await startDatabase();
  });
  afterAll(() => database.stop());
}

test('without a secret, class and its worker stop before they connect or write', async () => {
  vi.stubEnv(wire.SECRET_VARIABLE, '');
  vi.spyOn(console, 'error').mockImplementation(() => {});
  vi.spyOn(console, 'log').mockImplementation(() => {});
  const top = makeClass({ ada: unchanged });
  const queue = ['--queue', `postgres:///course?host=${top}`];
  const words = [path.join(top, 'submissions'), 'lab1', '--out', path.join(top, 'grades.csv')];
  await expect(runCommand('class', [...words, ...queue])).rejects.toThrow('needs a secret');
  await expect(runCommand('class-worker', queue)).rejects.toThrow('needs a secret');
  expect(fs.readdirSync(top)).toEqual(['submissions']);
});

describe.for(DATABASES)('on $name', (one) => {
  useDatabase(one);

  test('each job gets one result, even though 3 workers are killed 8 times in all', async () => {
    const { url } = database;
    const program = await bundleWorker();
    const tasks = Array.from({ length: 120 }, (_, index) => createTask(index));
    const scores: unknown[] = [];
    const collect = (...[, result]: Parameters<Parameters<ReturnType<typeof runOnQueue>>[1]>) =>
      void scores.push(result instanceof Error ? result.message : result.score);
    const kills = createTestFolder('kills-');
    vi.stubEnv('QUEUE_TEST_KILLS', kills);
    // Enqueue the second half first, so that the next run starts with jobs already in the queue.
    const half = runOnQueue(url)(tasks.slice(60), () => {});
    await sleep(300);
    const all = Promise.all([half, runOnQueue(url)(tasks.slice(0, 60), collect)]);
    let hasEnded = false;
    const keepWorker = (): void =>
      void start(program, url).on('exit', () => hasEnded || keepWorker());
    for (let i = 0; i < 3; i++) keepWorker();
    await all.finally(() => (hasEnded = true));
    expect(fs.readdirSync(kills)).toHaveLength(8);
    expect(scores.toSorted((a, b) => Number(a) - Number(b))).toEqual(
      tasks.slice(0, 60).map((_, index) => index),
    );
  });

  test('npm run class and npm run class-worker grade together', async () => {
    const { url } = database;
    const top = makeClass({ ada: unchanged });
    // The worker must wait for the database to start.
    await database.crash();
    const worker = start('grader/start.mjs', 'class-worker', '--queue', url);
    await once(worker.stderr as Readable, 'data');
    await database.start();
    const out = path.join(top, 'grades.csv');
    vi.spyOn(console, 'log').mockImplementation(() => {});
    vi.spyOn(console, 'error').mockImplementation(() => {});
    const flags = ['--queue', url, '--out', out, '--only', '1a-first-call', '--seeds', '2'];
    expect(await runCommand('class', [path.join(top, 'submissions'), ...flags])).toBe(0);
    expect(fs.readFileSync(out, 'utf8')).toBe(
      `\uFEFFstudent,1a-first-call,remarks\r\nada,${POINTS},\r\n`,
    );
    const manifest = { withCourse: true, points: { '1a-first-call': 9 } };
    flags.push('--suites', writeTestSuite('lab1', {}, manifest));
    expect(await runCommand('class', [path.join(top, 'submissions'), ...flags])).toBe(0);
    expect(fs.readFileSync(out, 'utf8')).toMatch(/^ada,.*\b9,/m);
    // The worker lacks this secret.
    vi.stubEnv(wire.SECRET_VARIABLE, 'ours');
    expect(
      await runCommand('class', [
        path.join(top, 'submissions'),
        ...flags,
        '--salt',
        'the salt of a later run',
      ]),
    ).toBe(2);
    expect(fs.readFileSync(out, 'utf8')).toContain(
      `a different secret. Set ${wire.SECRET_VARIABLE}`,
    );
    const ended = once(worker, 'exit');
    worker.kill('SIGINT');
    // On Windows, a process cannot catch a signal from another one.
    expect(await ended).toEqual(process.platform === 'win32' ? [null, 'SIGINT'] : [0, null]);
  });

  test('identical submissions share one job, and results can contain any character', async () => {
    const perform = vi.fn<() => JobResult>(() => SEVEN);
    const tasks = Array.from({ length: 101 }, (_, i) => ({ ...createTask(500), student: `s${i}` }));
    expect(await runWith(tasks, perform)).toEqual(Array(101).fill(7));
    expect(perform).toHaveBeenCalledOnce();
  });

  test('a command that gets no result says what it is waiting for, again and again', async () => {
    const said: string[] = [];
    const count = (text: string): number => said.filter((line) => line.includes(text)).length;
    const ends = runTasks([createTask(504)], { maxSilenceMs: 1, say: (line) => said.push(line) });
    await until(() => count('1 job, of which workers have taken none') > 1);
    const perform = async (): Promise<JobResult> => {
      await until(() => count('workers have taken 1.') > 1);
      return SEVEN;
    };
    const worker = openWorker(database.url, QUEUE_TEST_COURSE, perform);
    worker.on('error', () => {});
    expect(await ends.finally(() => worker.close(true))).toEqual([7]);
    expect(said.at(-1)).toContain(
      `a worker is running, and that it prints course version ${QUEUE_TEST_COURSE}`,
    );
  });

  test('only the 50 most urgent jobs wait in the queue, yet 120 workers all get one', async () => {
    const tasks = Array.from({ length: 200 }, (_, i) => ({
      ...createTask(1000 + i),
      isRegrade: i < 150,
    }));
    let polls = 0;
    const ends = runTasks(tasks, { maxSilenceMs: 0, say: () => polls++ });
    await until(() => polls > 2);
    const { queue, drop } = openQueue(database.url, QUEUE_TEST_COURSE);
    const states = await Promise.all(tasks.map(({ key }) => queue.getJobState(key))).finally(drop);
    expect(states.map((state) => state !== 'unknown')).toEqual(
      tasks.map((task) => !task.isRegrade),
    );
    let started = 0;
    const perform = async (): Promise<JobResult> => {
      started++;
      await until(() => started >= 120);
      return SEVEN;
    };
    const worker = openWorker(database.url, QUEUE_TEST_COURSE, perform, { concurrency: 120 });
    worker.on('error', () => {});
    expect(await ends.finally(() => worker.close(true))).toEqual(Array(200).fill(7));
  });

  test('a failing job is retried, up to three attempts in total', async () => {
    const failing = (times: number) => (): JobResult => {
      if (times-- > 0) throw new Error('no room\0');
      return SEVEN;
    };
    expect(await runWith([createTask(501)], failing(2))).toEqual([7]);
    expect(await runWith([createTask(502)], failing(3))).toEqual(['no room·']);
  });

  test("rejections don't use up a job's attempts while a healthy worker is busy", async () => {
    let [isFirst, rejections] = [true, 0];
    const perform = async (): Promise<JobResult> => {
      if (isFirst) {
        isFirst = false;
        await until(() => rejections >= 3);
      } else if (rejections++ < 3) throw new wire.SignatureError('wrong secret');
      return SEVEN;
    };
    const worker = openWorker(database.url, QUEUE_TEST_COURSE, perform, { concurrency: 2 });
    worker.on('error', () => {});
    const ends = await runTasks([701, 702].map(createTask)).finally(() => worker.close(true));
    expect(ends).toEqual([7, 7]);
  });

  test('an altered job is not run, and an altered result is not recorded', async () => {
    vi.stubEnv(wire.SECRET_VARIABLE, 'ours');
    const { pack } = wire;
    const forge = (value: unknown, address: wire.Address, change: object) => ({
      ...pack(value, address),
      base64: pack({ ...(value as object), ...change }, address).base64,
    });
    // Tamper with the messages, so that each task fails verification in a different way.
    vi.spyOn(wire, 'pack').mockImplementation((value, address) => {
      if (address.kind === 'result') return forge(value, address, { score: 100 });
      const text = (value as ClassTask['job']).files['lab1']?.['client.ts'];
      if (text === '601') return forge(value, address, { lab: 'lab2' });
      if (text === '603') return { base64: pack(value, address).base64 } as never;
      return pack(value, address, text === '602' ? 'theirs' : undefined);
    });
    const perform = vi.fn<() => JobResult>(() => SEVEN);
    const ends = await runWith([601, 602, 603, 604].map(createTask), perform);
    expect(ends.map((end) => String(end).split('. ')[0] ?? '').toSorted()).toEqual([
      "the job isn't signed",
      'the job was altered, or signed with a different secret',
      'the job was altered, or signed with a different secret',
      'the result was altered, or signed with a different secret',
    ]);
    // Only the intact job ran, once for each attempt.
    expect(perform).toHaveBeenCalledTimes(3);
  });

  test.runIf(canSeeProcesses)(
    'jobs fail with an error if the database stays frozen or down',
    async () => {
      const say = vi.fn<(sentence: string) => void>();
      const patience = { requestTimeoutMs: 500, maxOutageMs: 500, say };
      const paused = pause(database.pid(), 6000);
      expect(await runTasks([createTask(503)], patience)).toEqual([
        'the queue cannot be reached: the request timed out',
      ]);
      await paused;
      await database.crash();
      expect(await runTasks([createTask(503)], patience)).toEqual([
        expect.stringMatching(/^the queue cannot be reached: .*ECONNREFUSED/),
      ]);
      expect(say).toHaveBeenCalledTimes(2);
    },
  );
});

test('first-time grades come before regrades, and newer submissions before older ones', () => {
  const [older, newer] = [Date.UTC(2027, 1, 1), Date.UTC(2027, 1, 2)];
  const order = [
    { at: newer, isRegrade: false },
    { at: older, isRegrade: false },
    { at: newer, isRegrade: true },
    { at: older, isRegrade: true },
  ].map(jobPriority);
  expect(order).toEqual(order.toSorted((a, b) => a - b));
  expect(new Set(order).size).toBe(4);
  expect(Math.min(...order)).toBeGreaterThan(0);
  expect(Math.max(...order)).toBeLessThan(2 ** 21);
});
