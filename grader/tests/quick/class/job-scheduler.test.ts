import { setImmediate as settle } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { deferred } from '#harness';
import { JobScheduler } from '../../../class/grading/job-scheduler.ts';
import type { HostShare } from '../../../class/job/grade-job.ts';
import { runConcurrently } from '../../../util/run-concurrently.ts';

afterEach(() => void vi.useRealTimers());

test('cores are divided again as submissions start and finish', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const scheduler = new JobScheduler(4, 4);
  const running: { share: HostShare; finish: () => void }[] = [];
  const start = (): void =>
    void scheduler.runShared(
      (share) => new Promise<void>((finish) => running.push({ share, finish })),
    );
  const listHosts = async (ms = 0): Promise<number[]> => {
    await settle();
    vi.advanceTimersByTime(ms);
    return running.map(({ share }) => share.hosts);
  };
  start();
  expect(await listHosts()).toEqual([4]);
  for (let i = 0; i < 3; i++) start();
  expect(await listHosts()).toEqual([1, 1, 1, 1]);
  running.pop()?.finish();
  expect(await listHosts()).toEqual([1, 1, 1]);
  expect(await listHosts(2000)).toEqual([1, 1, 2]);
});

test('a retry waits for the other submissions, and new ones wait for it', async () => {
  const scheduler = new JobScheduler(4, 4);
  const log: string[] = [];
  const work = (name: string) => async (): Promise<void> => {
    log.push(name);
    await settle();
    log.push(name);
    throw new Error('failed');
  };
  await Promise.allSettled([
    scheduler.runShared(work('a')),
    scheduler.runShared(work('b')),
    scheduler.runAlone(work('X')),
    scheduler.runAlone(work('Y')),
    scheduler.runShared(work('c')),
  ]);
  expect(log.join('')).toBe('ababXXYYcc');
});

test('runConcurrently follows a limit that changes', async () => {
  const items = Array.from({ length: 6 }, () => deferred<void>());
  let [limit, started] = [1, 0];
  void runConcurrently(
    items,
    () => limit,
    ({ promise }) => {
      started++;
      return promise;
    },
  );
  const counts = [started];
  for (const [i, next] of [3, 1, 1, 1].entries()) {
    limit = next;
    items[i]?.resolve();
    await settle();
    counts.push(started);
  }
  expect(counts).toEqual([1, 4, 4, 4, 5]);
});
