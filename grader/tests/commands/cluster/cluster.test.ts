import path from 'node:path';
import { expect, test } from 'vitest';
import type { NodeId } from '#harness';
import { readTrace } from '../../../../labs/harness/real/index.ts';
import { choosePartition } from '../../../cluster/choose-partition.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import { describeExit } from '../../../cluster/describe-exit.ts';
import { judgeRun } from '../../../cluster/judge-run.ts';
import { loadClusterLab } from '../../../cluster/load-cluster-lab.ts';
import { measureTraces, readRun } from '../../../cluster/read-run.ts';
import { Session } from '../../../cluster/session.ts';
import { TraceLimit } from '../../../cluster/trace-limit.ts';
import { ROOT } from '../../../course/paths.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { until } from '../../support/until.ts';
import { startTestCluster } from './start-cluster.ts';

const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];
const roles = new Map(SERVERS.map((node) => [node, { servers: SERVERS }]));

type Status = { readonly term: number; readonly isLeader: boolean };
type Applied = { readonly index: number; readonly command: string };

/** Returns the leader of the highest term among the given servers. */
const findLeader = async (cluster: Cluster, among = SERVERS): Promise<NodeId | undefined> => {
  const all = await Promise.all(
    among.map(async (node) => ({
      node,
      status: (await cluster.invoke(node, 'status')) as Status | undefined,
    })),
  );
  const newest = Math.max(...all.map(({ status }) => status?.term ?? 0));
  return all.find(({ status }) => status?.isLeader && status.term === newest)?.node;
};

/** Reads the commands that a server has applied, across restarts, from its trace on disk. */
const readApplied = (cluster: Cluster, node: NodeId): Applied[] =>
  readTrace(cluster.folderOf(node)).flatMap((event) =>
    event.type === 'probe' && event.name === 'apply' ? [event.data as Applied] : [],
  );

/** Keeps proposing a command until a leader among the given servers has applied it. */
async function commit(cluster: Cluster, command: string, among = SERVERS): Promise<void> {
  await until(async () => {
    const leader = await findLeader(cluster, among);
    const proposed = leader && (await cluster.invoke(leader, 'propose', command));
    if (!leader || !proposed) return undefined;
    const { index } = proposed as { index: number };
    // If the leader is deposed, the entry may never commit.
    return until(async () => {
      const is = readApplied(cluster, leader).find((one) => one.index === index)?.command;
      if (is !== undefined) return { isDone: is === command };
      return (await findLeader(cluster, among)) === leader ? undefined : { isDone: false };
    }).then(({ isDone }) => isDone || undefined);
  });
}

test('the Lab 3 solution keeps committed entries through a kill and a partition', async () => {
  const { cluster, ends } = await startTestCluster({ roles });
  await commit(cluster, 'a');
  const first = await until(() => findLeader(cluster));
  await cluster.kill(first);
  const others = SERVERS.filter((node) => node !== first);
  await commit(cluster, 'b', others);
  await cluster.restart(first);
  expect(cluster.get(first)?.life).toBe(2);
  const second = await until(() => findLeader(cluster));
  const majority = SERVERS.filter((node) => node !== second);
  cluster.partition([second], majority);
  await cluster.invoke(second, 'propose', 'lost');
  await commit(cluster, 'c', majority);
  cluster.partition();
  await commit(cluster, 'd');
  await until(() => SERVERS.every((node) => readApplied(cluster, node).at(-1)?.command === 'd'));
  const orders = SERVERS.map((node) => {
    const applied = new Map(readApplied(cluster, node).map((one) => [one.index, one.command]));
    return [...applied.values()].filter((command, i, all) => all.indexOf(command) === i);
  });
  for (const order of orders) expect(order).toEqual(['a', 'b', 'c', 'd']);
  expect(ends).toEqual([]);
});

test('traces from different processes show each send before its delivery', async () => {
  const { cluster } = await startTestCluster({ roles });
  await commit(cluster, 'a');
  await cluster.stop();
  const events = SERVERS.flatMap((node) => readTrace(cluster.folderOf(node)));
  const sends = new Map(
    events.flatMap((event) => (event.type === 'send' ? [[event.id, event] as const] : [])),
  );
  const deliveries = events.filter((event) => event.type === 'deliver');
  expect(deliveries.length).toBeGreaterThan(10);
  for (const { id, from, node, at, message } of deliveries) {
    expect(sends.get(id)).toMatchObject({ node: from, to: node, message });
    expect(sends.get(id)?.at).toBeLessThan(at);
  }
});

test('an exception stops the node and is reported with its source line', async () => {
  const entry = path.join(ROOT, 'grader/tests/support/odd-programs/throws-when-told.ts');
  const { cluster, ends, program } = await startTestCluster({ roles, entry });
  expect(await cluster.invoke('n2', 'propose', 'throw')).toBe(undefined);
  const [ended] = await until(() => (ends.length > 0 ? ends : undefined));
  expect(ended && describeExit(ended.node, ended.end, program.mapStack)).toMatch(
    /^n2 threw RangeError: as it was told \(grader\/tests\/\S+\/throws-when-told.ts:\d+\)$/,
  );
  expect(cluster.get('n2')).toBe(undefined);
});

test("a partition right after a restart still finds the restarted node's group", async () => {
  // Slow the timers to prevent an election. If there were a leader, `p` would isolate the leader.
  const { cluster } = await startTestCluster({ roles, slower: 10_000 });
  const said: string[] = [];
  await until(() => SERVERS.every((node) => cluster.get(node)?.row));
  const session = new Session(cluster, roles, (line) => said.push(line));
  for (const key of '11p') await session.press(key);
  expect(said.at(-1)).toContain('n1 cannot reach the other nodes');
});

test('a partition isolates the leader of each replica group in a minority', () => {
  const node = (id: NodeId, group = 'a', state = 'follower') => ({ id, group, state });
  const five = ['n1', 'n2', 'n3', 'n4'].map((id) => node(id));
  expect(choosePartition([...five, node('n5', 'a', 'leader')])).toEqual(['n5', 'n1']);
  const directory = [node('s1'), node('s2', 'a', 'leader'), node('s3')];
  expect(choosePartition([node('g1', 'g1', 'leader'), ...directory])).toEqual(['s2']);
  const group = [node('g1a', 'g1', 'down'), node('g1b', 'g1'), node('g1c', 'g1')];
  expect(choosePartition([...group, ...directory, node('c1', 'client')])).toEqual(['g1b', 's2']);
});

test('traces stop growing at their limit, and are complete up to there', async () => {
  const { cluster } = await startTestCluster({ roles });
  const folder = path.dirname(cluster.folderOf('n1'));
  const said: string[] = [];
  const limit = new TraceLimit(folder, (sentence) => said.push(sentence), 0.05);
  limit.watch(cluster);
  await commit(cluster, 'a');
  const { at } = await until(() => (limit.check(), limit.cutoff));
  // A node handles its messages in order, so it has stopped tracing once it has answered.
  await findLeader(cluster);
  const bytes = measureTraces(folder, SERVERS);
  await cluster.kill('n1');
  await cluster.restart('n1');
  await until(() => findLeader(cluster));
  expect(measureTraces(folder, SERVERS)).toBe(bytes);
  expect(said).toEqual([expect.stringContaining('The traces are full.')]);
  const lab = await loadClusterLab(findLab('lab3'));
  const verdict = await judgeRun(
    await loadKit('lab3'),
    lab,
    readRun(folder, SERVERS, { until: at }),
  );
  expect(verdict).toMatchObject({ lost: undefined, broken: undefined, later: undefined });
  expect(verdict.answeredCalls).toBeGreaterThan(0);
});
