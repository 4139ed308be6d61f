/** Runs the Lab 2 solution as real processes, on real files. */
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { solutionEntry } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openSubmission } from '../../../../engine/parent/submission/submission.ts';
import {
  createApp,
  cutInputs,
  FileJobRun,
  readPiece,
  runSequentially,
  type FileJob,
} from '../../../../cluster/file-jobs/index.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

let folder = '';
let run: FileJobRun | undefined;
beforeEach(() => {
  folder = createTestFolder('file-job-');
});
afterEach(() => run?.stop());

/** Makes one input piece per line, so that a small file can keep a job busy. */
function planJob(pieces: number, choice: FileJob['choice'] = { app: 'wc' }): FileJob {
  const file = path.join(folder, 'input.txt');
  const lines = Array.from({ length: pieces }, (_, i) => `word${i} every line word${i % 7}\n`);
  fs.writeFileSync(file, lines.join(''));
  const output = path.join(folder, 'output');
  fs.mkdirSync(output);
  return {
    choice,
    pieces: cutInputs(choice, [{ name: 'input.txt', file }], 1),
    reducers: 2,
    workers: 2,
    output,
  };
}

async function startJob(job: FileJob, entry = solutionEntry(findLab('lab2'))): Promise<FileJobRun> {
  const { program } = await openSubmission(findLab('lab2'), entry);
  const options = { code: program.code, folder: path.join(folder, 'nodes'), slower: 20 };
  return (run = await FileJobRun.start(job, options));
}

function readOutput({ output }: FileJob): ReadonlyMap<string, string> {
  const names = fs.readdirSync(output).filter((name) => name.startsWith('out-'));
  return new Map(names.map((name) => [name, fs.readFileSync(path.join(output, name), 'utf8')]));
}

function expectedOutput({ choice, pieces, reducers }: FileJob): ReadonlyMap<string, string> {
  const texts = Object.fromEntries(pieces.map((piece) => [piece.name, readPiece(piece)]));
  return runSequentially(createApp(choice, pieces), texts, reducers);
}

it('produces the same bytes as a sequential run, even if a worker is killed', async () => {
  const job = planJob(400);
  const running = await startJob(job);
  let isDone = false;
  const ended = running.ended.finally(() => (isDone = true));
  while (running.readState().workers.every(({ mapped }) => mapped === 0))
    await new Promise((resolve) => setTimeout(resolve, 5));
  expect(isDone).toBe(false);
  await running.kill('w1');
  expect(await ended).toBeUndefined();
  expect(readOutput(job)).toEqual(expectedOutput(job));
});

it('counts the pairs of each map task once', async () => {
  const running = await startJob(planJob(20));
  await running.ended;
  // In the first seven lines, two of the four words are the same.
  await expect.poll(() => running.readState().emitted.pairs).toBe(7 * 3 + 13 * 4);
});

it('numbers matching lines relative to the file, not the piece', async () => {
  const job = planJob(9, { app: 'grep', pattern: 'word8' });
  expect(await (await startJob(job)).ended).toBeUndefined();
  expect([...readOutput(job).values()].join('')).toBe('input.txt:9 word8 every line word1\n');
});

it("reports the missing step if the program isn't implemented yet", async () => {
  const { folder: lab } = findLab('lab2');
  const running = await startJob(planJob(1), path.resolve('labs', lab, 'index.ts'));
  expect(await running.ended).toMatchObject({ end: { type: 'bug', error: { step: 'A1' } } });
});
