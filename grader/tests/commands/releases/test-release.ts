import { describe } from 'vitest';
import { isTestedRelease } from '../../support/tested-labs.ts';
import { testPrograms } from './test-programs.ts';
import { testUpdates } from './test-updates.ts';

/**
 * Registers the tests of a release's programs and updates. Those of the oldest and the newest
 * release are in the `commands` tier, which CI runs. The rest are in the `releases` tier.
 */
export function testProgramsAndUpdates(release: string): void {
  describe(`${release}: programs`, async () => {
    await testPrograms(release);
  });
  describe.each([release].filter(isTestedRelease))('%s: updates', () => {
    testUpdates(release);
  });
}
