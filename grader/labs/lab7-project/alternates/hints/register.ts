/** Part A. A register server. Use any design: you may change anything and add files. */
import type { NodeId } from '#harness';
import { askMajority } from './majority.ts';
import type { AnyEnv, Key, Register, Value } from '../../../../../labs/lab7-project/types.ts';

/** Orders the puts for a key. `time` is a logical timestamp, and `writer` breaks ties. */
type Tag = { time: number; writer: NodeId };
type Copy = { tag: Tag; value: Value };

const UNWRITTEN: Copy = { tag: { time: 0, writer: '' }, value: null };

function isHigher(a: Tag, b: Tag): boolean {
  return a.time > b.time || (a.time === b.time && a.writer > b.writer);
}

export function createRegister(env: AnyEnv, servers: readonly NodeId[]): Register {
  function loadCopy(key: Key): Copy {
    return env.disk.load(`copy ${key}`) ?? UNWRITTEN;
  }

  env.rpc.handle('Query', ({ key }: { key: Key }) => loadCopy(key));

  env.rpc.handle('Store', ({ key, copy }: { key: Key; copy: Copy }) => {
    if (isHigher(copy.tag, loadCopy(key).tag)) env.disk.save({ [`copy ${key}`]: copy });
    return true;
  });

  async function findNewest(key: Key): Promise<Copy> {
    const copies = await askMajority<Copy>(env, servers, 'Query', { key });
    return copies.reduce((newest, copy) => (isHigher(copy.tag, newest.tag) ? copy : newest));
  }

  /** Returns a tag above `newest` that no other put has used for this key. */
  function chooseTag(key: Key, newest: Tag): Tag {
    const lastTime: number = env.disk.load(`time ${key}`) ?? 0;
    const time = Math.max(newest.time, lastTime) + 1;
    env.disk.save({ [`time ${key}`]: time });
    return { time, writer: env.id };
  }

  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    async get(key) {
      const newest = await findNewest(key);
      // Write back, because this copy may be on only a minority so far.
      await askMajority(env, servers, 'Store', { key, copy: newest });
      return newest.value;
    },
    async put(key, value) {
      const newest = await findNewest(key);
      const copy: Copy = { tag: chooseTag(key, newest.tag), value };
      await askMajority(env, servers, 'Store', { key, copy });
    },
  };
}
