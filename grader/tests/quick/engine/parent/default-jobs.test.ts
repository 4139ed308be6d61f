import fs from 'node:fs';
import os from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { chooseJobs } from '../../../../engine/parent/pool/default-jobs.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const GIB = 2 ** 30;

test.each<[number, { memory?: number; limit?: number; cgroup?: Record<string, string> }]>([
  [32, {}],
  [32, { limit: 2 ** 64, cgroup: { 'cpu.max': 'max 100000', 'pids.max': 'max' } }],
  [32, { cgroup: { 'cpu/cpu.cfs_quota_us': '-1', 'cpu/cpu.cfs_period_us': '100000' } }],
  [1, { limit: GIB / 2 }],
  [1, { limit: GIB }],
  [7, { limit: 8 * GIB }],
  [7, { memory: 2 * GIB }],
  [3, { cgroup: { 'cpu.max': '250000 100000' } }],
  [2, { cgroup: { 'cpu/cpu.cfs_quota_us': '200000', 'cpu/cpu.cfs_period_us': '100000' } }],
  [5, { cgroup: { 'pids.max': '128' } }],
  [7, { cgroup: { '/proc/self/cgroup': '0::/a/b', 'a/memory.max': `${8 * GIB}` } }],
  [3, { limit: 8 * GIB, cgroup: { '/proc/self/cgroup': '0::/a', 'memory.high': `${4 * GIB}` } }],
  [32, { cgroup: { '/proc/self/cgroup': '0::/a', 'a/memory.max': 'max', 'b/memory.max': '9' } }],
])('32 cores run %i hosts by default with %j', (jobs, { memory = 64 * GIB, limit = 0, cgroup }) => {
  vi.stubEnv('PARTIAL_FAILURE_MEMORY_MIB', '');
  vi.spyOn(os, 'availableParallelism').mockReturnValue(32);
  vi.spyOn(os, 'totalmem').mockReturnValue(memory);
  vi.spyOn(os, 'freemem').mockReturnValue(memory);
  vi.spyOn(process, 'availableMemory').mockReturnValue(memory);
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit);
  const read = vi.spyOn(fs, 'readFileSync').mockImplementation((file) => {
    const text = cgroup?.[String(file).replace('/sys/fs/cgroup/', '')];
    if (text === undefined) throw new Error('ENOENT');
    return `${text}\n`;
  });
  const chosen = [chooseJobs(), chooseJobs(40)];
  read.mockRestore();
  expect(chosen).toEqual([jobs, 40]);
});
