/** Finds the processes that a test has started, on Linux. */
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../../support/until.ts';

export const canSeeProcesses = fs.existsSync('/proc/self/stat');

function readProc(pid: number | string, name: string): string {
  try {
    return fs.readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    // The process has already exited.
    return '';
  }
}

/** Lists the child processes whose command line contains `text`. */
export const listChildren = (parent: number, text = ''): number[] =>
  fs
    .readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter(
      (pid) =>
        readProc(pid, 'stat')
          .replace(/^.*\) /s, '')
          .split(' ')[1] === String(parent),
    )
    .filter((pid) => readProc(pid, 'cmdline').includes(text))
    .map(Number);

export const waitForChild = (parent: number, text: string): Promise<number> =>
  until(() => listChildren(parent, text)[0]);

/** Sends a signal, unless the process has already exited. */
export function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Suspends a process and its children for `ms`, as if the laptop had gone to sleep. */
export async function pause(pid: number, ms: number): Promise<void> {
  signal(pid, 'SIGSTOP');
  const all = [pid, ...listChildren(pid)];
  for (const one of all) signal(one, 'SIGSTOP');
  await sleep(ms);
  for (const one of all) signal(one, 'SIGCONT');
}
