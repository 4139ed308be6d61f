import { describe } from 'vitest';
import { isTestedRelease } from '../support/tested-labs.ts';
import { testPrograms } from './test-programs.ts';
import { testUpdates } from './test-updates.ts';

/** Registers the tests of a release's programs and updates. */
export function testProgramsAndUpdates(release: string): void {
  describe(`${release}: programs`, async () => {
    await testPrograms(release);
  });
  describe.each([release].filter(isTestedRelease))('%s: updates', () => {
    testUpdates(release);
  });
}
