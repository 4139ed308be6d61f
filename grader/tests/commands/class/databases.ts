/** The databases that the queue supports. Each test file starts its own instances. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import os from 'node:os';
import {
  findFreePort,
  findMissingPostgres,
  startPostgres,
  waitForServer,
  type PrivateDatabase,
} from '../../../class/queue/start-postgres.ts';

/** Starts Redis without persistence, so a crash loses all jobs. */
export async function startRedis(): Promise<PrivateDatabase> {
  const port = await findFreePort();
  const args = [
    '--port',
    String(port),
    '--bind',
    '127.0.0.1',
    '--save',
    '',
    '--dir',
    os.tmpdir(),
    '--dbfilename',
    `class-${port}.rdb`,
  ];
  let server: ChildProcess;
  const start = (): Promise<void> =>
    waitForServer((server = spawn('redis-server', args, { stdio: 'ignore' })), port);
  const crash = async (): Promise<void> => {
    if (server.kill('SIGKILL')) await once(server, 'exit');
  };
  await start();
  return {
    url: `redis://127.0.0.1:${port}`,
    pid: () => server.pid as number,
    start,
    crash,
    stop: crash,
  };
}

const hasRedis = spawnSync('redis-server', ['--version']).status === 0;

export const DATABASES = [
  { name: 'PostgreSQL', missing: findMissingPostgres(), start: startPostgres },
  {
    name: 'Redis',
    missing: hasRedis ? undefined : 'Redis is not installed (Debian: redis-server)',
    start: startRedis,
  },
] as const;
