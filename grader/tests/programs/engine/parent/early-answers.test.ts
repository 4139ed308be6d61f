/** What makes a save's answer come sooner: hosts that stay, and a saved run that is explained. */
import path from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { mutantFolder } from '../../../../course/paths.ts';
import { finishGrade, grade, solutionEntry } from '../../../../engine/parent/grade.ts';
import { HostProcess } from '../../../../engine/parent/pool/host-process.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { createSavedFailure } from '../../../../practice/saved/saved-failures.ts';
import { openOneHost } from '../../../support/open-one-host.ts';

const lab = findLab('lab1');
const pool = await openOneHost(lab);
afterAll(() => pool.workers.end());

const BUGGY = path.join(mutantFolder(lab), 'a2-any-reply.ts');
const OPTIONS = {
  target: { lab },
  only: ['1a-first-call', '1a-crossed-replies'],
  shrinkWith: await loadKit(lab.id),
  shrinksFirstOnly: true,
  explainsEarly: true,
};

async function gradeAndListEvents(options) {
  const events = [];
  const result = await finishGrade(grade({ ...OPTIONS, ...options }, pool), (event) =>
    events.push(event),
  );
  const rows = result.rows.map((row) => ({ ...row, wall: 0 }));
  return { rows, types: events.map(({ type }) => type) };
}

test('a canceled task leaves its host running, and the next grade is unaffected', async () => {
  const entry = solutionEntry(lab);
  const before = await gradeAndListEvents({ entry });
  const start = vi.spyOn(HostProcess.prototype, 'start');
  // A busy machine mustn't make the host miss its deadline.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());

  const stop = new AbortController();
  const endless = { ...OPTIONS, entry, only: '1a-swarm', seeds: 100_000, signal: stop.signal };
  await finishGrade(grade(endless, pool), (event) => {
    if (event.type !== 'progress' || event.done < 3 || stop.signal.aborted) return;
    stop.abort();
    pool.workers.cancelTasks();
  });

  expect((await gradeAndListEvents({ entry })).rows).toEqual(before.rows);
  expect(start).not.toHaveBeenCalled();
});

test('a host is replaced after 100 programs, so that a long session stops growing', async () => {
  const ownPool = await openOneHost(lab);
  const run = vi.spyOn(HostProcess.prototype, 'run');
  onTestFinished(() => {
    run.mockRestore();
    ownPool.workers.end();
  });
  await finishGrade(grade({ ...OPTIONS, entry: solutionEntry(lab), seeds: 1 }, ownPool));
  const [code, task] = run.mock.calls[0];

  for (let save = 1; save <= 120; save++) {
    const outcome = await ownPool.workers.run({ code: `${code}\n// ${save}` }, task);
    expect(outcome.kind).toBe('result');
  }
  expect(new Set(run.mock.contexts).size).toBe(2);
});

test('a saved failure is explained before any scenario runs, unless it is fixed', async () => {
  const first = await gradeAndListEvents({ entry: BUGGY });
  const program = { lab, entry: BUGGY, base: undefined };
  const savedFailures = first.rows.flatMap((row) => createSavedFailure(row, program) ?? []);

  const unfixed = await gradeAndListEvents({ entry: BUGGY, savedFailures });
  expect(unfixed.types.slice(0, 2)).toEqual(['rechecked', 'explained']);
  expect(unfixed.rows).toEqual(first.rows);

  const fixed = await gradeAndListEvents({ entry: solutionEntry(lab), savedFailures });
  expect(fixed.types[0]).toBe('rechecked');
  expect(fixed.types).not.toContain('explained');
});
