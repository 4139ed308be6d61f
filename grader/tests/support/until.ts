import { setTimeout as sleep } from 'node:timers/promises';
import { WAIT_TIMEOUT } from '../../tools/vitest/test-timeout.ts';

type Finding<T> = T | undefined | false;

/**
 * Polls until `find` returns something other than undefined or false, and returns that.
 * @throws if `find` throws, or after `WAIT_TIMEOUT`
 */
export async function until<T>(find: () => Finding<T> | Promise<Finding<T>>): Promise<T> {
  const deadline = performance.now() + WAIT_TIMEOUT;
  while (performance.now() < deadline) {
    const found = await find();
    if (found !== undefined && found !== false) return found;
    await sleep(20);
  }
  throw new Error(`Gave up after ${WAIT_TIMEOUT / 1000} s of waiting for ${String(find)}`);
}
