import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { Redis } from 'ioredis';
import { onTestFailed, onTestFinished } from 'vitest';
import { findFreeAddresses } from '../../../cluster/free-ports.ts';
import { ROOT } from '../../../course/paths.ts';
import { until } from '../../support/until.ts';

/** This warning depends on the machine's load, and can appear anywhere in the output. */
const BUSY = /^This machine is busy: .*\n/gm;

/** Spawns the `cluster` command. Write to its stdin to simulate key presses. */
export function spawnCommand(...args: string[]) {
  const start = path.join(ROOT, 'grader/start.mjs');
  const child = spawn(process.execPath, [start, 'cluster', ...args], {
    cwd: ROOT,
    env: { ...process.env, NO_COLOR: '1', DISPLAY: '', WAYLAND_DISPLAY: '' },
  });
  let printed = '';
  let isClosed = false;
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data: Buffer) => void (printed += data.toString()));
  const closed = once(child, 'close').finally(() => (isClosed = true));
  const readOutput = (): string => printed.replace(BUSY, '');
  return {
    child,
    closed,
    /** Waits for a pattern in the output after position `from`. */
    find: (pattern: RegExp, from = 0) =>
      until(() => {
        const found = pattern.exec(readOutput().slice(from));
        if (!found && isClosed) throw new Error(`The command ended without ${pattern}: ${printed}`);
        return found ?? undefined;
      }),
    /** Presses q, and returns the exit code and what was printed afterward, on one line. */
    async quit() {
      const from = readOutput().length;
      child.stdin.write('q');
      const [code] = await closed;
      return { code, verdict: readOutput().slice(from).replaceAll(/\s+/g, ' ') };
    },
    get out() {
      return readOutput();
    },
  };
}

export type Command = ReturnType<typeof spawnCommand>;

/** Like `spawnCommand`, but the command ends with the test. */
export function startCommand(...args: string[]): Command {
  const command = spawnCommand(...args);
  onTestFailed(() => console.error(command.out));
  onTestFinished(() => void command.child.kill());
  return command;
}

/** Returns the flags for a store on a free port, with timeouts that suit a busy machine. */
export async function listStoreFlags(slower = 5): Promise<string[]> {
  const { redis } = await findFreeAddresses(['redis']);
  return ['--port', String(redis.port), '--slower', String(slower)];
}

export const findPort = async (command: Command): Promise<number> =>
  Number((await command.find(/redis-cli -p (\d+)/))[1]);

/** Connects to the port that a command has printed. */
export async function connect(command: Command): Promise<Redis> {
  const client = new Redis(await findPort(command), '127.0.0.1', { retryStrategy: () => null });
  onTestFinished(() => client.disconnect());
  return client;
}

/** Repeats an idempotent command until its outcome is known. */
export async function insist(client: Redis, name: string, ...args: string[]): Promise<unknown> {
  for (;;) {
    try {
      return await client.call(name, ...args);
    } catch (error) {
      if (!/^(CLUSTERDOWN|TRYAGAIN)/.test((error as Error).message)) throw error;
    }
  }
}

/** Waits until exactly one of the nodes whose IDs start with `prefix` is a leader. */
export const findLeader = (client: Redis, prefix: string): Promise<string> =>
  until(async () => {
    const rows = (await client.call('NODES')) as string[];
    const leaders = rows.filter((row) => row.startsWith(prefix) && row.endsWith(' leader'));
    return leaders.length === 1 ? leaders[0].split(' ')[0] : undefined;
  });
