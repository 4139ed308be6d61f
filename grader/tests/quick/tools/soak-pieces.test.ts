import { expect, test } from 'vitest';
import type { TaskRunner } from '../../../engine/parent/pool/host-pool.ts';
import { runSoakPieces } from '../../../tools/soak-pieces.ts';

const createPiece = (scenario: string, of: number, done = 0) => ({
  name: 'solution',
  scenario,
  submission: '',
  of,
  progress: { done },
});

/**
 * Runs the pieces on two hosts, and stops after `maxTasks` tasks. Scenario `bad` fails on seed 150.
 */
async function soak(pieces: ReturnType<typeof createPiece>[], maxTasks = Infinity) {
  const tasks: string[] = [];
  const lines: string[] = [];
  let ended = 0;
  const run = async (_: unknown, task: { scenario: string; seeds: { number: number }[] }) => {
    const { scenario, seeds } = task;
    tasks.push(`${scenario} ${seeds[0]?.number}-${seeds.at(-1)?.number}`);
    await new Promise((resolve) => setImmediate(resolve));
    ended++;
    if (scenario === 'hung') return { kind: 'hung' };
    const failures = seeds
      .filter(({ number }) => scenario === 'bad' && number === 150)
      .map(({ number }) => ({ number, run: { violation: { rule: 'at-most-once' } } }));
    return { kind: 'result', result: { failures } };
  };
  const failed = await runSoakPieces(pieces, { jobs: 2, run } as unknown as TaskRunner, {
    salt: '',
    isOver: () => ended >= maxTasks,
    keep: () => {},
    print: (line) => lines.push(line),
  });
  return { tasks, lines, failed };
}

test('every seed runs once, and a piece resumes where it stopped', async () => {
  expect(await soak([createPiece('a', 250, 100), createPiece('b', 120)])).toEqual({
    tasks: ['b 1-100', 'a 101-200', 'b 101-120', 'a 201-250'],
    lines: ['✓ solution b: 120 seeds', '✓ solution a: 250 seeds'],
    failed: [],
  });
});

test('when time runs out, running tasks finish and no new ones start', async () => {
  const pieces = Array.from({ length: 50 }, (_, i) => createPiece(`s${i}`, 2000));
  expect((await soak(pieces, 1)).tasks).toEqual(['s0 1-100', 's1 1-100']);
});

test('a piece that fails or hangs stops, and those seeds do not count as passed', async () => {
  const pieces = [createPiece('bad', 300), createPiece('hung', 300), createPiece('good', 300)];
  expect((await soak(pieces)).failed).toEqual([
    '✗ solution hung: {"kind":"hung"}',
    '✗ solution bad: seed 150 at-most-once',
  ]);
  expect(pieces.map(({ progress }) => progress.done)).toEqual([100, 0, 300]);
});
