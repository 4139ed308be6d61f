import { expect } from 'vitest';
import { said, startAll, type ContractCase } from './contract-world.ts';

/** Creates a case in which a program throws in the given place. */
function throwingCase(where: 'receiver' | 'handler' | 'task'): ContractCase {
  return {
    title: `a ${where} that throws ends its node, and is named`,
    nodes: {
      n1(env) {
        const fail = (): never => {
          env.trace('before');
          throw new TypeError(`thrown by the ${where}`);
        };
        env.spawn('other', async () => {
          while (where === 'task') {
            await env.sleep(0);
            fail();
          }
        });
        if (where === 'receiver') env.net.receive(fail);
        if (where === 'handler') env.rpc.handle('fail', fail);
      },
      n2(env) {
        env.net.send('n1', 1);
        void env.rpc.call('n1', 'fail', null);
      },
    },
    async tell(world) {
      await startAll(world, 'n1', 'n2');
      await world.until(() => world.events.some(({ type }) => type === 'bug'));
    },
    check(events) {
      const bug = events.findIndex(({ type }) => type === 'bug');
      expect(events[bug]).toMatchObject({
        node: 'n1',
        where: { receiver: 'receiver', handler: 'handler of fail', task: 'task other' }[where],
        error: { name: 'TypeError', message: `thrown by the ${where}` },
      });
      const after = events.slice(bug + 1).filter((one) => 'node' in one && one.node === 'n1');
      expect(after).toEqual([]);
    },
  };
}

/** Cases for the order of execution, and for errors that stop a node. */
export const STEPS: readonly ContractCase[] = [
  {
    title: 'sleeps end in the order of their lengths, none too early, and others run meanwhile',
    nodes: {
      n1(env) {
        const sleep = async (ms: number): Promise<void> => {
          const begin = env.now();
          await env.sleep(ms);
          const isEarly = env.now() - begin < ms;
          env.trace(`${ms}${isEarly ? ', too early' : ''}`);
        };
        for (const ms of [200, 100, 0]) env.spawn('sleeper', () => sleep(ms));
        env.trace('now');
        void env.work(1).then(() => env.trace('worked'));
        const dice = env.random();
        if (!(dice >= 0 && dice < 1)) env.trace(`drew ${dice}`);
      },
    },
    async tell(world) {
      await world.start('n1');
      await world.until(() => said(world.events).length === 5);
    },
    check(events) {
      const texts = said(events);
      expect(texts.filter((text) => text !== 'worked')).toEqual(['now', '0', '100', '200']);
      expect(texts).toContain('worked');
    },
  },
  throwingCase('receiver'),
  throwingCase('handler'),
  throwingCase('task'),
];
