/** Tests the Lab 4 store with the standard Redis command-line tools. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { beforeEach, expect, test } from 'vitest';
import type { NodeId } from '#harness';
import { findLab } from '../../../labs/run-scenario.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import { startTestCluster, until } from './start-cluster.ts';
import { reportMissingTool } from '../../support/missing-tool.ts';

const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];
/** Port 0 selects any free port. */
const roles = new Map(SERVERS.map((node) => [node, { servers: SERVERS, redisPort: 0 }]));

const hasTools = ['redis-cli', 'redis-benchmark'].every(
  (tool) => spawnSync(tool, ['--version']).status === 0,
);
const WHY = 'redis-cli and redis-benchmark are not installed (Debian: redis-tools)';
if (!hasTools) reportMissingTool('Tests with clients of Redis', WHY);
beforeEach((context) => {
  if (!hasTools) context.skip(WHY);
});

/** Waits for a leader. */
const findServers = (cluster: Cluster): Promise<{ leader: NodeId; followerPort: string }> =>
  until(() => {
    const rows = SERVERS.map((node) => ({ node, row: cluster.get(node)?.row }));
    const leader = rows.find(({ row }) => row?.state === 'leader')?.node;
    const followerPort = rows.find(({ row }) => row?.state !== 'leader')?.row?.facts['redis'];
    return leader && followerPort ? { leader, followerPort } : undefined;
  });

/** Runs a tool against a follower, and kills the leader once the output matches `printed`. */
async function killLeaderMeanwhile(
  [tool, ...args]: readonly [string, ...string[]],
  printed: RegExp,
): Promise<{ out: string; err: string; code: unknown }> {
  // Stretch the timeouts, so that the test also passes on a busy machine.
  const { cluster, ends } = await startTestCluster({
    lab: findLab('lab4'),
    roles,
    slower: 5,
  });
  const { leader, followerPort } = await findServers(cluster);
  const child = spawn(tool, ['-p', followerPort, ...args]);
  const said = { out: '', err: '' };
  child.stdout.on('data', (data: Buffer) => void (said.out += data.toString()));
  child.stderr.on('data', (data: Buffer) => void (said.err += data.toString()));
  const closed = once(child, 'close');
  await Promise.race([closed, until(() => printed.test(said.out) || undefined)]);
  expect(child.exitCode).toBe(null);
  await cluster.kill(leader);
  const [code] = (await closed) as unknown[];
  expect(ends).toEqual([]);
  return { ...said, code };
}

test('40 INCRs return 1 to 40 exactly once each, even if the leader is killed', async () => {
  const { out, err, code } = await killLeaderMeanwhile(
    ['redis-cli', '-r', '40', 'INCR', 'visits'],
    /^10$/m,
  );
  expect(out.trim().split('\n')).toEqual(Array.from({ length: 40 }, (_, i) => `${i + 1}`));
  expect({ err, code }).toEqual({ err: '', code: 0 });
});

test('redis-benchmark completes even if the leader is killed', async () => {
  const { out, err, code } = await killLeaderMeanwhile(
    ['redis-benchmark', '-t', 'set,get,incr', '-n', '200', '-c', '10', '-P', '4', '-r', '50', '-q'],
    /SET: [\d.]+ requests per second/,
  );
  const finished = out.match(/\w+(?=: [\d.]+ requests per second)/g);
  expect({ finished, err, code }).toEqual({ finished: ['SET', 'GET', 'INCR'], err: '', code: 0 });
});

test('without a majority, redis-cli is told that the outcome is not known', async () => {
  const { cluster } = await startTestCluster({ lab: findLab('lab4'), roles });
  const port = await until(() => cluster.get('n1')?.row?.facts['redis'] || undefined);
  await Promise.all([cluster.kill('n2'), cluster.kill('n3')]);
  const { stdout } = spawnSync('redis-cli', ['-p', port, 'SET', 'x', '1'], {
    encoding: 'utf8',
  });
  expect(stdout.trim()).toBe(
    'CLUSTERDOWN no majority answered within 10 s; ' +
      'the command may or may not have been executed',
  );
});
