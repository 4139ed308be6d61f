import { expect, test } from 'vitest';
import { bootNode, TestRun } from '../../support/harness/worlds.ts';

const PADDING = 'x'.repeat(70_000);

/** Saves each value in the same event, and returns what the disk was given. */
async function saveAll(values) {
  const saver = bootNode((env) => {
    for (const value of values) env.disk.save({ state: { ...value, padding: PADDING } });
  });
  const run = new TestRun().start({ n1: saver });
  await run.story((world) => world.sleep(100));
  return run.of('durable').map(({ cells }) => cells.state);
}

test('saves that wait for the disk share their equal parts', async () => {
  const createLog = (length) => Array.from({ length }, (_, i) => ({ after: { n1: i } }));
  const [first, second] = await saveAll([{ log: createLog(2) }, { log: createLog(3) }]);
  expect([first.log, second.log]).toEqual([createLog(2), createLog(3)]);
  expect(second.log[1]).toBe(first.log[1]);
  expect([second, second.log].every(Object.isFrozen)).toBe(true);
});

test('sharing changes no value, and no order of keys', async () => {
  const parts = [{ a: 1, b: 2 }, { b: 2, a: 1 }, { b: 2 }, {}, [], [1], { 0: 1 }, null, [[]], [{}]];
  const saved = await saveAll(parts.map((part) => ({ part })));
  expect(JSON.stringify(saved.map(({ part }) => part))).toBe(JSON.stringify(parts));
});
