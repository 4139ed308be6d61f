import { expect, onTestFinished, test, vi } from 'vitest';
import { createChildEnvironment } from '../../../../engine/parent/pool/child-environment.ts';

test('a host inherits only what Node needs in order to start', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const needed = { SystemRoot: 'C:/Windows', LD_LIBRARY_PATH: '/opt/lib' };
  for (const [name, value] of Object.entries(needed)) vi.stubEnv(name, value);
  expect(createChildEnvironment()).toEqual({ TZ: 'UTC', ...needed });
});
