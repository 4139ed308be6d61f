/** Decides how many hosts (sandboxed worker processes) this machine can run at once. */
import os from 'node:os';
import { readCgroup, readContainerBytes } from './cgroup.ts';
import { findMemoryLimit, PARENT_MIB } from './memory-limit.ts';

/** The resources that this process may use. A missing limit is `Infinity`. */
export type Machine = {
  readonly cores: number;
  readonly freeMib: number;
  readonly containerMib: number;
  readonly maxThreads: number;
};

/** An estimate for a host whose program doesn't leak memory. */
const TYPICAL_HOST_MIB = 256;
const HOST_THREADS = 12;
/** Reserved for npm, the parent process and the bundler. */
const PARENT_THREADS = 64;
/** More hosts than this would only compete for memory. */
const MAX_HOSTS_PER_CORE = 4;

export function readMachine(): Machine {
  // `availableParallelism` is an estimate, which can miss a container's CPU quota.
  const [quota = Infinity, period = 1] = readCgroup(
    'cpu.max',
    'cpu/cpu.cfs_quota_us',
    'cpu/cpu.cfs_period_us',
  );
  const limit = readContainerBytes();
  const isLimited = limit < os.totalmem();
  // Containers and macOS count the file cache as used memory, although it can be reclaimed.
  const free = isLimited ? os.freemem() : Math.min(os.freemem(), process.availableMemory());
  const minFree = process.platform === 'darwin' ? os.totalmem() / 2 : 0;
  return {
    cores: Math.min(os.availableParallelism(), Math.ceil(quota / period) || Infinity),
    freeMib: Math.max(free, minFree) / 2 ** 20,
    containerMib: isLimited ? limit / 2 ** 20 : Infinity,
    maxThreads: Math.min(...readCgroup('pids.max', 'pids/pids.max')),
  };
}

/**
 * Returns the default for `--jobs`. In a container, it leaves enough memory for every host to reach
 * its limit, because exceeding the container's memory would kill the grader.
 * @param hostMib how much of the free memory to allow for each host
 */
export function countDefaultJobs(
  { cores, freeMib, containerMib, maxThreads }: Machine = readMachine(),
  hostMib = TYPICAL_HOST_MIB,
): number {
  const hosts = Math.min(
    cores,
    (freeMib - PARENT_MIB) / hostMib,
    (containerMib - PARENT_MIB) / findMemoryLimit(),
    (maxThreads - PARENT_THREADS) / HOST_THREADS,
  );
  return Math.max(1, Math.floor(hosts));
}

/** Returns how many hosts to run, given the value of `--jobs`, if any. */
export const chooseJobs = (requested: number = countDefaultJobs()): number =>
  Math.min(requested, os.availableParallelism() * MAX_HOSTS_PER_CORE);
