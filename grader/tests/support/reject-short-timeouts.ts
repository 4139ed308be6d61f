/** Runs before every test file, and fails any test that sets a short timeout of its own. */
import { beforeEach } from 'vitest';
import { TEST_TIMEOUT } from '../../tools/vitest/test-timeout.ts';

beforeEach(({ task }) => {
  if (task.timeout < TEST_TIMEOUT)
    throw new Error(`A busy machine can reach this test's ${task.timeout} ms timeout. Remove it.`);
});
