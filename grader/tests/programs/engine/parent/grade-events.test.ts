import path from 'node:path';
import { expect, test, vi } from 'vitest';
import type { GradeEvent } from '../../../../engine/parent/score/grade-events.ts';
import { finishGrade, grade, solutionEntry } from '../../../../engine/parent/grade.ts';
import { orderTasks } from '../../../../engine/parent/score/run-scenarios.ts';
import { mutantFolder } from '../../../../course/paths.ts';
import { createReport } from '../../../../practice/saved/grade-reports.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';
import { sortRows } from '../../../../engine/parent/score/sort-rows.ts';
import { streamEvents } from '../../../../util/stream-events.ts';
import type { SuiteEntry } from '../../../../engine/parent/scenarios/suite.ts';
import { ProcessPool } from '../../../../engine/parent/pool/process-pool.ts';

const row = (id: string): GradeEvent => ({ type: 'row', row: { id } as GradedScenario });

async function readAll<T>(events: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const event of events) all.push(event);
  return all;
}

test('rows are emitted in order, and other events immediately', async () => {
  const progress: GradeEvent = { type: 'progress', id: 'a', done: 1, of: 2 };
  const events = streamEvents<GradeEvent, void>(async (emit) => {
    for (const event of [row('b'), progress, row('a'), row('b'), row('d')]) emit(event);
  });
  expect(await readAll(sortRows(['a', 'b', 'c', 'd'], events))).toEqual([
    progress,
    row('a'),
    row('b'),
    row('d'),
  ]);
});

test('the first part is run first, then swarms, then the stories of later parts', () => {
  const { parts } = findLab('lab1');
  const task = (part: number, id: string, count: number) => ({
    entry: { id, part: parts[part] } as SuiteEntry,
    seeds: Array.from({ length: count }, (_, i) => ({ number: i + 1, seed: '' })),
    minSeeds: count,
  });
  const tasks = [task(1, 'b1', 1), task(1, 'b2', 4), task(2, 'c1', 1), task(3, 'd1', 1)];
  const ordered = orderTasks([...tasks, task(3, 'd2', 4)]).map(({ entry }) => entry.id);
  expect(ordered).toEqual(['b1', 'b2', 'd2', 'd1', 'c1']);
});

test('a stream delivers its earlier events before it throws', async () => {
  const received: number[] = [];
  const events = streamEvents<number, void>(async (emit) => {
    emit(1);
    await Promise.resolve();
    emit(2);
    throw new Error('not today');
  });
  await expect(async () => {
    for await (const event of events) received.push(event);
  }).rejects.toThrow('not today');
  expect(received).toEqual([1, 2]);
});

test('hosts shut down if the consumer stops early or throws', async () => {
  const end = vi.spyOn(ProcessPool.prototype, 'end');
  const lab = findLab('lab1');
  const options = { target: { lab }, entry: solutionEntry(lab), only: '1a-first-call', jobs: 1 };
  for await (const event of grade(options)) {
    expect(event.type).toBe('progress');
    break;
  }
  expect(end).toHaveBeenCalledTimes(1);
  const failing = finishGrade(grade(options), () => {
    throw new Error('not today');
  });
  await expect(failing).rejects.toThrow('not today');
  expect(end).toHaveBeenCalledTimes(2);
  end.mockRestore();
});

test('an early explanation comes before the last verdict, and changes no report', async () => {
  const lab = findLab('lab1');
  const options = {
    target: { lab },
    only: ['1a-first-call', '1a-nobody-there', '1a-crossed-replies'],
    entry: path.join(mutantFolder(lab), 'a2-any-reply.ts'),
    seeds: 4,
    shrinkWith: await loadKit(lab.id),
    shrinksFirstOnly: true,
  };
  const run = async (explainsEarly: boolean, jobs: number) => {
    const events: GradeEvent[] = [];
    const result = await finishGrade(grade({ ...options, explainsEarly, jobs }), (event) =>
      events.push(event),
    );
    const rows = result.rows.map((one) => ({ ...one, wall: 0 }));
    return { events, rows, report: createReport({ ...result, rows }) };
  };
  const [late, early, parallel] = [await run(false, 1), await run(true, 1), await run(true, 2)];
  for (const { rows, report } of [early, parallel])
    expect([rows, report]).toEqual([late.rows, late.report]);
  const types = early.events.map(({ type }) => type);
  expect(types.indexOf('explained')).toBeLessThan(types.lastIndexOf('verdict'));
  const explained = early.events.flatMap((one) => (one.type === 'explained' ? one.grade.rows : []));
  expect(explained.filter(({ failure }) => failure?.shrunkRun)).toHaveLength(1);
});
