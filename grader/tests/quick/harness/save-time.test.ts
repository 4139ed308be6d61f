import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import { bootNode, TestRun } from '../../support/harness/worlds.ts';

test('the duration of a save depends on the change, not on the size of the cell', async () => {
  const grows = bootNode((env) => ({
    fill: (length: number) =>
      env.disk.save({ log: Array.from({ length }, (_, i) => ({ command: `command ${i}` })) }),
    append: () => {
      const log = env.disk.load('log') as Plain[];
      env.disk.save({ log: [...log, { command: 'one more' }] });
    },
    trim: () => env.disk.save({ log: (env.disk.load('log') as Plain[]).slice(100) }),
    copy: () => env.disk.save({ log: structuredClone(env.disk.load('log') as Plain[]) }),
  }));
  /** How long a save of a log of this length takes, in ms. */
  const time = async (length: number, method: string): Promise<number> => {
    const run = new TestRun().start({ n1: grows });
    await run.story(async (world) => {
      await world.invoke('n1', 'fill', length);
      await world.invoke('n1', method);
    });
    const [begun, durable] = [run.of('save')[1], run.of('durable')[1]];
    return (durable?.at ?? Infinity) - (begun?.at ?? 0);
  };
  const short = await time(100, 'append');
  for (const method of ['append', 'trim', 'copy'])
    expect(await time(20_000, method)).toBeLessThan(short * 1.5);
  // The whole log is new, so all of it is written, at 200 MB/s.
  const run = new TestRun().start({ n1: grows });
  await run.story((world) => world.invoke('n1', 'fill', 20_000));
  expect(run.of('durable')[0]?.at).toBeCloseTo(1 + (run.of('save')[0]?.bytes ?? 0) / 200e3, 2);
});
