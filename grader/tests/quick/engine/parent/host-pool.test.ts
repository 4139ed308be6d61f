import { expect, test } from 'vitest';
import { HostPool, type Host } from '../../../../engine/parent/pool/host-pool.ts';

test.each([
  ['a leak', undefined],
  ['a message storm', { period: 0.001, answers: 0 }],
])('a task that fills a reused host is retried on a fresh one: %s', async (_, sample) => {
  let runs = 0;
  const createHost = async (): Promise<Host> => ({
    start: async () => ({ kind: 'ready' }),
    taskCount: runs === 0 ? 1 : 0,
    async run() {
      runs++;
      return {
        kind: 'hung',
        exceeded: { kind: 'memory', events: 900_000 },
        done: 0,
        sample,
      } as never;
    },
    end() {},
    hasEnded: true,
    onProgress() {},
  });
  await new HostPool({ createHost }, 1).run({ code: '' }, { type: 'openTests' } as never);
  expect(runs).toBe(2);
});
