/** Part A. A register on majority quorums (ABD). */
import type { NodeId } from '#harness';
import { askMajority } from './majority.ts';
import type { AnyEnv, Key, Register, Text, Value } from '../../../../../labs/lab7-project/types.ts';

type Tag = { time: number; writer: NodeId };
type Copy = { tag: Tag; value: Value };

const UNWRITTEN: Copy = { tag: { time: 0, writer: '' }, value: null };

function isHigher(a: Tag, b: Tag): boolean {
  return a.time > b.time || (a.time === b.time && a.writer > b.writer);
}

export function createRegister(env: AnyEnv, servers: readonly NodeId[]): Register {
  function copyOf(key: Key): Copy {
    return env.disk.load(`copy ${key}`) ?? UNWRITTEN;
  }

  env.rpc.handle('Query', ({ key }: { key: Key }) => copyOf(key));

  env.rpc.handle('Store', ({ key, copy }: { key: Key; copy: Copy }) => {
    if (isHigher(copy.tag, copyOf(key).tag)) env.disk.save({ [`copy ${key}`]: copy });
    return true;
  });

  async function findNewest(key: Key): Promise<Copy> {
    const replies = await askMajority<Copy>(env, servers, 'Query', { key });
    return replies.reduce((newest, copy) => (isHigher(copy.tag, newest.tag) ? copy : newest));
  }

  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    async get(key: Key): Promise<Value> {
      const newest = await findNewest(key);
      await askMajority(env, servers, 'Store', { key, copy: newest });
      return newest.value;
    },
    async put(key: Key, value: Text): Promise<void> {
      const newest = await findNewest(key);
      const lastTime: number = env.disk.load(`time ${key}`) ?? 0;
      const time = Math.max(newest.tag.time, lastTime) + 1;
      env.disk.save({ [`time ${key}`]: time });
      const copy: Copy = { tag: { time, writer: env.id }, value };
      await askMajority(env, servers, 'Store', { key, copy });
    },
  };
}
