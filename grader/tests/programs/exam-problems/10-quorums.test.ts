import { expect, test } from 'vitest';
import { checkStore, type StoreOperation } from '#harness';
import type { TestEnv } from '../../support/harness/worlds.ts';
import { listSubsets } from './enumerate.ts';
import { parseList, parseNumbers, readProblem } from './read-problem.ts';
import { simulate } from './simulate.ts';

const { question, answer } = readProblem(10);
const SITES = question.intro.rows.map((row) => parseList(row[1]));
const SERVERS = SITES.flat();
const ROUND_TRIPS = question.intro.rows.flatMap((row) => parseNumbers(row[2]));

const IS_QUORUM: Record<string, (ids: string[]) => boolean> = {
  majority: (ids) => ids.length > SERVERS.length / 2,
  'site quorum': (ids) =>
    SITES.filter((site) => site.filter((id) => ids.includes(id)).length >= 2).length >= 2,
  joint: (ids) => IS_QUORUM.majority(ids) && IS_QUORUM['site quorum'](ids),
};

type Copy = { tag: number; value: string | null };

/** An ABD register for non-overlapping operations. An operation with a null value is a get. */
function startRegister(env: TestEnv) {
  let own: Copy = { tag: 0, value: null };
  env.rpc.handle('Round', async (copy) => {
    // The simulated link accounts for 2 ms of the round trip.
    await env.sleep(ROUND_TRIPS[SERVERS.indexOf(env.id)] - 2);
    if (copy && (copy as Copy).tag > own.tag) own = copy as Copy;
    return own;
  });
  const runRound = (kind: string, reached: string[], copy: Copy | null) =>
    new Promise<Copy>((resolve) => {
      const replies = new Map<string, Copy>();
      for (const to of reached)
        env.spawn('round', async () => {
          replies.set(to, (await env.rpc.call(to, 'Round', copy)) as Copy);
          if (IS_QUORUM[kind]([...replies.keys()]))
            resolve([...replies.values()].toSorted((a, b) => b.tag - a.tag)[0]);
        });
    });
  return {
    async operate(kind: string, reached: string[], value: string | null) {
      const newest = await runRound(kind, reached, null);
      await runRound(kind, reached, value === null ? newest : { tag: newest.tag + 1, value });
      return newest.value;
    },
  };
}

/**
 * Runs one operation per step, and returns the history. The first is a put, and the rest are gets.
 * Each step specifies the kind of quorum and the reachable servers.
 */
async function record(...steps: [string, string[]][]): Promise<StoreOperation[]> {
  const history: StoreOperation[] = [];
  await simulate(['client', ...SERVERS], startRegister, async (world) => {
    for (const [i, step] of steps.entries()) {
      const call = world.now();
      const value = i === 0 ? 'tea' : null;
      const found = (await world.invoke('client', 'operate', ...step, value)) as string | null;
      history.push({
        client: step[0],
        call,
        return: world.now(),
        answer: found,
        operation: value ? { op: 'put', key: 'x', value } : { op: 'get', key: 'x' },
      });
      await world.sleep(1);
    }
  });
  return history;
}

test.each(answer.b.rows)('(b) the figures for a %s', async (kind, ...figures) => {
  const [put] = await record([kind, SERVERS]);
  const countCrashes = (hasQuorum: boolean): number[] =>
    listSubsets(SERVERS)
      .filter((up) => IS_QUORUM[kind](up) === hasQuorum)
      .map((up) => SERVERS.length - up.length);
  expect(figures.map(Number)).toEqual([
    put.return - put.call,
    Math.min(...countCrashes(false)),
    Math.max(...countCrashes(true)),
  ]);
});

test('(c) the run is not linearizable, unless the get of (d) comes in between', async () => {
  const [written, read] = answer.c.inlineCode.map(parseList);
  const mixed = await record(['majority', written], ['site quorum', read]);
  expect(checkStore(mixed).status).toBe('no');
  const migrated = await record(
    ['majority', written],
    ['joint', [...written, read[0]]],
    ['site quorum', read],
  );
  expect(checkStore(migrated).status).toBe('yes');
});
