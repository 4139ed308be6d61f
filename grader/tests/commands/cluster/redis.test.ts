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
  const command = startCommand('lab4', '--solution', ...(await listStoreFlags(2)));
  const admin = await connect(command);
  const child = spawn(tool, ['-p', String(await findPort(command)), ...args]);
  const said = { out: '', err: '' };
  child.stdout.on('data', (data: Buffer) => void (said.out += data.toString()));
  child.stderr.on('data', (data: Buffer) => void (said.err += data.toString()));
  const closed = once(child, 'close');
  await Promise.race([closed, until(() => printed.test(said.out) || undefined)]);
  await admin.call('KILL', await findLeader(admin, 'n'));
  const [code] = (await closed) as unknown[];
  expect((await command.quit()).code).toBe(0);
  return { ...said, code };
}

test('40 INCRs count exactly once each, even if the leader is killed', async () => {
  const { out, err, code } = await killLeaderMeanwhile(
    ['redis-cli', '-r', '40', '-i', '0.1', 'INCR', 'visits'],
    /^10$/m,
  );
  const replies = out.trim().split(/\n+/);
  // On a busy machine, a command can time out. Only then may the counter skip a number.
  let last = 0;
  let uncertain = 0;
  for (const reply of replies) {
    if (reply.startsWith('CLUSTERDOWN')) {
      if (reply.includes('may or may not')) uncertain++;
      continue;
    }
    expect(Number(reply)).toBeGreaterThan(last);
    expect(Number(reply)).toBeLessThanOrEqual(last + 1 + uncertain);
    last = Number(reply);
    uncertain = 0;
  }
  expect(last).toBeGreaterThan(10);
  expect({ count: replies.length, err, code }).toEqual({ count: 40, err: '', code: 0 });
});

test('redis-benchmark completes even if the leader is killed', async () => {
  const { out, err, code } = await until(async () => {
    const run = await killLeaderMeanwhile(
      [
        'redis-benchmark',
        '-t',
        'set,get,incr',
        '-n',
        '200',
        '-c',
        '10',
        '-P',
        '4',
        '-r',
        '50',
        '-q',
      ],
      /SET: [\d.]+ requests per second/,
    );
    // On a busy machine, a command can time out, and the benchmark stops at any error.
    return !run.err.includes('within 3.9 s') && run;
  });
  const finished = out.match(/\w+(?=: [\d.]+ requests per second)/g);
  expect({ finished, err, code }).toEqual({ finished: ['SET', 'GET', 'INCR'], err: '', code: 0 });
});

test("redis-cli's prompt shows an unknown outcome, and can start a node", async () => {
  const command = startCommand('lab4', '--solution', ...(await listStoreFlags()));
  const port = String(await findPort(command));
  const type = (line: string): string =>
    spawnSync('redis-cli', ['-p', port], { input: `${line}\n`, encoding: 'utf8' }).stdout.trim();
  for (const node of ['n2', 'n3']) type(`KILL ${node}`);
  expect(type('SET x 1')).toBe(
    'CLUSTERDOWN the store did not answer within 3.9 s; ' +
      'the command may or may not have been executed',
  );
  type('START n2');
  await until(() => type('GET x') === '1');
});
