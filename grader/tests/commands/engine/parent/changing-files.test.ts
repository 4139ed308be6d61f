/** Tests that a result is never saved under the wrong version when files change during grading. */
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { readVersions } from '../../../../class/grading/course-version.ts';
import { createJob, gradeJob } from '../../../../class/job/grade-job.ts';
import { loadGradingInputs } from '../../../../class/grading/grading-inputs.ts';
import { runLocally } from '../../../../class/grading/run-locally.ts';
import { encodeSuite, useQueuedSuite } from '../../../../class/queue/queued-suite.ts';
import { HostProgram } from '../../../../engine/parent/pool/host-program.ts';
import { ProcessPool } from '../../../../engine/parent/pool/process-pool.ts';
import { OverloadBundleError } from '../../../../engine/parent/bundle/bundle-submission.ts';
import { ROOT } from '../../../../course/paths.ts';
import * as submission from '../../../../engine/parent/submission/submission.ts';
import { loadSuite } from '../../../../suites/load-suite.ts';
import { LABS } from '../../../../labs/index.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';
import { writeTestSuite } from '../../../support/write-test-suite.ts';
import { editFile } from '../../../../tools/edit-source.ts';

afterEach(() => void vi.restoreAllMocks());

const lab = findLab('lab1');
const files = Object.entries(readSampleProgram(lab)).map(([file, text]) => [
  path.basename(file),
  text,
]);
const job = createJob(
  { lab },
  { lab1: Object.fromEntries(files) },
  { only: '1a-first-call', seeds: 1 },
  '',
);
const { readSubmission } = submission;

/** Sets up a class with one correct submission, and a suite in which it scores 77 points. */
async function openClass() {
  const folder = writeTestSuite('lab1', {}, { withCourse: true, points: { '1a-first-call': 77 } });
  const suite = await loadSuite(folder, LABS);
  const { version: course } = await loadGradingInputs([], suite);
  const task = {
    student: 'ada',
    column: '',
    key: '',
    job: { ...job, course },
    at: 0,
    isRegrade: false,
  };
  const manifest = path.join(folder, 'lab.ts');
  const edit = (): void => editFile(manifest, '77', '11');
  const run = (): Promise<unknown> =>
    new Promise((resolve) => {
      void runLocally(1, suite)([task], (_, end) =>
        resolve(end instanceof Error ? end.message : end.score),
      );
    });
  return { suite, edit, run };
}

test('a suite that is edited during or just before a run gives no grade', async () => {
  const { edit, run } = await openClass();
  vi.spyOn(submission, 'readSubmission').mockImplementationOnce((...args) => {
    edit();
    return readSubmission(...args);
  });
  expect(await run()).toMatch(/lab\.ts changed during grading$/);
  expect(await run()).toMatch(/changed while the command was starting$/);
});

test('a course edited after it was hashed gives no grade, locally or on a worker', async () => {
  const { course } = readVersions();
  const worker = await loadGradingInputs([]);
  expect(worker.version).toBe(course);

  const edited = path.join(ROOT, 'grader/kit/story.ts');
  const { readFileSync, statSync } = fs;
  vi.spyOn(fs, 'readFileSync').mockImplementation((file, options) =>
    file === edited ? '// Edited.' : readFileSync(file, options),
  );
  vi.spyOn(fs, 'statSync').mockImplementation((file, options) =>
    file === edited ? Object.assign(statSync(file), { size: 10 }) : statSync(file, options),
  );
  const end = await new Promise((resolve) => {
    void runLocally(1)([{ job: { ...job, course } }], (_, result) => resolve(result));
  });
  expect(end.message).toMatch(/changed while the command was starting$/);
  await expect(worker.guard.run(() => gradeJob(job, 1))).rejects.toThrow(
    'story.ts changed during grading',
  );
});

test.each<[string, typeof readSubmission]>([
  [
    'an unpacked file vanishes',
    (_, entry) => {
      fs.rmSync(path.join(entry, '../client.ts'));
      return readSubmission(lab, entry);
    },
  ],
  ['the bundler times out under load', async () => new OverloadBundleError(['timed out'])],
])('if %s, the submission is graded again', async (_, mishap) => {
  const { run } = await openClass();
  vi.spyOn(submission, 'readSubmission').mockImplementationOnce(mishap);
  expect(await run()).toBe(77);
});

test('a worker replaces its copy of a suite after it was damaged', async () => {
  const sent = await encodeSuite((await openClass()).suite);
  const use = <T>(work: (file: string) => T) =>
    useQueuedSuite(sent, async ({ folder }) => work(path.join(folder, 'lab.ts')));
  await expect(use(fs.truncateSync)).rejects.toThrow('changed during grading');
  expect(String(await use(fs.readFileSync))).toContain('77');
});

test("a worker gets the suite's reference program", async () => {
  const ours = { 'ours/client.ts': '// ours', 'ours/lib/retry.ts': '' };
  const folder = writeTestSuite('lab1', {}, { withCourse: true, references: ['ours'] }, ours);
  const sent = await encodeSuite(await loadSuite(folder, [lab]));
  expect(Object.keys(sent)).toEqual(expect.arrayContaining(Object.keys(ours)));
});

test("a chmod after the course was loaded is harmless, but an undone edit isn't", async () => {
  const { statSync } = fs;
  const times: Partial<fs.Stats> = { ctimeMs: Date.now() };
  vi.spyOn(fs, 'statSync').mockImplementation((file, options) =>
    file === path.join(ROOT, 'grader/kit/story.ts')
      ? Object.assign(statSync(file), times)
      : statSync(file, options),
  );
  await expect(loadGradingInputs([])).resolves.toHaveProperty('version');
  times.mtimeMs = Date.now();
  await expect(loadGradingInputs([])).rejects.toThrow('while the command was starting');
});

test("a conflict marker in a given file isn't the student's fault", async () => {
  const { readFileSync } = fs;
  vi.spyOn(fs, 'readFileSync').mockImplementation((file, options) =>
    file === path.join(ROOT, 'grader/labs/lab1-rpc/originals/given/node.ts.txt')
      ? '<<<<<<< HEAD'
      : readFileSync(file, options),
  );
  await expect(gradeJob(job, 1)).rejects.toThrow("don't build: labs/lab1-rpc/node.ts:1");
});

test('a pool repairs its program, but never switches to another', async ({ onTestFinished }) => {
  const file = path.join(createTestFolder('pinned-'), 'scenario.ts');
  fs.writeFileSync(file, 'export default 1;');
  const pool = new ProcessPool(new HostProgram({ lab: lab.folder, scenarios: { file } }), {
    jobs: 1,
  });
  onTestFinished(() => pool.end());
  fs.truncateSync(path.join(String(await pool.identifyHosts()), 'host.mjs'));
  // Submit a syntax error. Getting `refused` back proves that the host started.
  const run = () => pool.run({ code: '(' }, { type: 'openTests' } as never);
  fs.writeFileSync(file, 'export default 22;');
  expect(await run()).toMatchObject({ error: expect.stringContaining('changed during grading') });
  fs.writeFileSync(file, 'export default 1;');
  expect(await run()).toMatchObject({ kind: 'refused' });
});
