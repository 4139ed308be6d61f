/** Tests the Lab 4 store with the standard Redis command-line tools. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { beforeEach, expect, test } from 'vitest';
import { until } from '../../support/until.ts';
import { connect, findLeader, findPort, listStoreFlags, startCommand } from './start-command.ts';
import { reportMissingTool } from '../../support/missing-tool.ts';

const hasTools = ['redis-cli', 'redis-benchmark'].every(
  (tool) => spawnSync(tool, ['--version']).status === 0,
);
const WHY = 'redis-cli and redis-benchmark are not installed (Debian: redis-tools)';
if (!hasTools) reportMissingTool('Tests with clients of Redis', WHY);
beforeEach((context) => {
  if (!hasTools) context.skip(WHY);
});

/** Runs a tool, and kills the leader once the output matches `printed`. */
async function killLeaderMeanwhile(
  [tool, ...args]: readonly [string, ...string[]],
  printed: RegExp,
): Promise<{ out: string; err: string; code: unknown }> {
  const command = startCommand('lab4', '--solution', ...(await listStoreFlags()));
  const admin = await connect(command);
  const leader = await findLeader(admin, 'n');
  const child = spawn(tool, ['-p', String(await findPort(command)), ...args]);
  const said = { out: '', err: '' };
  child.stdout.on('data', (data: Buffer) => void (said.out += data.toString()));
  child.stderr.on('data', (data: Buffer) => void (said.err += data.toString()));
  const closed = once(child, 'close');
  await Promise.race([closed, until(() => printed.test(said.out) || undefined)]);
  expect(child.exitCode).toBe(null);
  await admin.call('KILL', leader);
  const [code] = (await closed) as unknown[];
  expect((await command.quit()).code).toBe(0);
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
  const command = startCommand('lab4', '--solution', ...(await listStoreFlags(1)));
  const port = String(await findPort(command));
  for (const node of ['n2', 'n3']) spawnSync('redis-cli', ['-p', port, 'KILL', node]);
  const { stdout } = spawnSync('redis-cli', ['-p', port, 'SET', 'x', '1'], {
    encoding: 'utf8',
  });
  expect(stdout.trim()).toBe(
    'CLUSTERDOWN the store did not answer within 10 s; ' +
      'the command may or may not have been executed',
  );
});
