import { expect, test } from 'vitest';
import { bootNode, TestRun, type TestEnv } from '../../support/harness/worlds.ts';

test('a crash at the end of one save discards the next save', async () => {
  const twice = bootNode((env: TestEnv) => {
    env.disk.save({ a: 1 });
    env.trace('between the saves');
    env.disk.save({ a: 2 });
  });
  for (let i = 0; i < 10; i++) {
    const run = new TestRun({ seed: `unbegun ${i}` }).start({ n1: twice });
    run.world.observe((event) => event.type === 'durable' && run.world.crash('n1'));
    await run.story((world) => world.sleep(10));
    expect(run.world.cellsOnDisk('n1')).toEqual({ a: 1 });
    expect([...run.said, ...run.of('torn')]).toEqual([]);
  }
});
