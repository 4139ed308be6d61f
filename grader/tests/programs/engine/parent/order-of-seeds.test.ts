import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { rowLines } from '../../../../formats/text/grade-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { finishGrade, grade, type GradeOptions } from '../../../../engine/parent/grade.ts';
import { ScenarioRun } from '../../../../engine/parent/score/scenario-run.ts';
import { isUntouchedLab } from '../../../../engine/parent/submission/untouched-lab.ts';
import type { RunTask } from '../../../../engine/protocol/messages.ts';
import type { TaskOutcome } from '../../../../engine/protocol/task-outcome.ts';
import { findSkeleton } from '../../../../course/skeletons.ts';
import { listLabFiles } from '../../../../engine/parent/submission/dependency-labs.ts';
import { mutantFolder, solutionEntry } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openSubmission } from '../../../../engine/parent/submission/submission.ts';
import { openOneHost } from '../../../support/open-one-host.ts';
import { createSeed } from '../../../../engine/protocol/seeds.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

const lab = findLab('lab1');
const target = { lab };
const WRONG = path.join(mutantFolder(lab), 'rpc-03-last-number-only.ts');
const pool = await openOneHost(lab);
afterAll(() => pool.workers.end());

/** Runs the grader, and returns its rows and the tasks that it sent to the hosts. */
async function watchGrade(options: GradeOptions) {
  const run = vi.spyOn(pool.workers, 'run');
  const { rows } = await finishGrade(grade(options, pool));
  const tasks = run.mock.calls.map(([, task]) => task as RunTask);
  run.mockRestore();
  return { rows, tasks: tasks.map(({ scenario, seeds }) => `${scenario} ${seeds[0]?.number}`) };
}

test('the current step runs first, and every seed 1 before any other seed', async () => {
  const only = ['1a-first-call', '1b-in-progress'];
  const options = { target, entry: solutionEntry(lab), only, seeds: 2, currentStep: 'B3' };
  expect((await watchGrade(options)).tasks).toEqual([
    '1b-in-progress 1',
    '1a-first-call 1',
    '1b-in-progress 2',
    '1a-first-call 2',
  ]);
});

const withoutCosts = (settled: TaskOutcome | undefined): unknown =>
  settled?.kind === 'result' && {
    ...settled.result,
    failures: settled.result.failures.map(({ number, run }) => [number, run.digest]),
    virtual: Math.round(settled.result.virtual),
    wall: 0,
    memory: 0,
  };

test.each([false, true])('batches match a single task (keepGoing: %s)', async (keepGoing) => {
  const { program } = await openSubmission(lab, WRONG);
  const run = (task: RunTask) => pool.workers.run(program, task);
  for (const scenario of ['1a-first-call', '1b-overtaken', '1b-swarm'])
    for (const minSeeds of [1, 3, 23]) {
      const seeds = Array.from({ length: minSeeds + 3 }, (_, i) => i + 1).map((number) => ({
        number,
        seed: createSeed(scenario, number),
      }));
      const task = {
        type: 'run',
        scenario,
        seeds,
        minSeeds,
        keepGoing,
        rerunRate: 0,
        tailSize: 1,
      } as const;
      const split = new ScenarioRun(task, run);
      // With several hosts, later batches may start before the first one finishes.
      const ends = await Promise.all(split.batches.map((batch) => split.runBatch(batch)));
      expect(ends.filter(Boolean).map(withoutCosts)).toEqual([withoutCosts(await run(task))]);
    }
});

test('with keepGoing, a row shows how many seeds failed', async () => {
  const options = { target, entry: WRONG, only: '1b-overtaken', seeds: 3, keepGoing: true };
  const style = createStyle({ env: {}, tty: false, columns: 70, platform: 'linux' });
  const { rows } = await watchGrade(options);
  const [claim, outcome] = rows.flatMap((row) => rowLines(row, style));
  expect(claim).toContain(rows[0]?.title.slice(0, 20));
  expect(outcome).toContain('3 of 3 seeds failed');
});

test('only the course’s own skeletons are "not started" without a run', async () => {
  const folder = createTestFolder('untouched-');
  const entry = path.join(folder, 'index.ts');
  for (const file of listLabFiles(lab).written)
    fs.writeFileSync(path.join(folder, file), findSkeleton(`labs/${lab.folder}/${file}`) ?? '');
  expect(isUntouchedLab(lab, entry)).toBe(true);
  const quick = await watchGrade({ target, entry, isSkeleton: true });
  const slow = await watchGrade({ target, entry });
  expect(quick.tasks).toEqual([]);
  const summarize = ({ rows }: typeof quick) => [
    rows.map(({ id, verdict, score }) => [id, verdict, score]),
    rows[0]?.failure?.step,
    rows[0]?.failure?.places[0],
  ];
  expect(summarize(quick)).toEqual(summarize(slow));
  fs.appendFileSync(path.join(folder, 'server.ts'), 'export const begun = true;\n');
  expect(isUntouchedLab(lab, entry)).toBe(false);
});
