/** Records the `--data` folder of a sharded store that has been written to and shut down. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Redis } from 'ioredis';
import { findFreeAddresses } from '../../../cluster/free-ports.ts';
import { SHARDED_CLUSTER, SHARDED_VALUES } from './recording.ts';

/** @param root a clone of the release */
export async function recordShardedCluster(root: string): Promise<void> {
  const { port } = (await findFreeAddresses(['redis'])).redis;
  const args = ['grader/start.mjs', ...SHARDED_CLUSTER.split(' '), '--port', String(port)];
  const cluster = spawn(process.execPath, args, {
    cwd: root,
    env: { ...process.env, INIT_CWD: root },
    stdio: ['pipe', 'ignore', 'inherit'],
  });
  const closed = once(cluster, 'close');
  // The client queues its commands and keeps connecting until the port is open.
  const client = new Redis(port, '127.0.0.1', { maxRetriesPerRequest: null });
  client.on('error', () => {});
  for (const [key, value] of Object.entries(SHARDED_VALUES)) await client.set(key, value);
  await client.call('JOIN', 'g3');
  client.disconnect();
  cluster.stdin.end('q');
  const [code] = await closed;
  if (code !== 0) throw new Error(`The sharded cluster exited with ${code}.`);
}
