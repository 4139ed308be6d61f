/**
 * Divides a release's tests between two tiers. The `commands` tier, which every CI run includes,
 * opens the stored data of all releases, and runs everything for the oldest and the newest. The
 * `releases` tier runs the rest.
 */
import { describe } from 'vitest';
import { isInBetween } from '../../support/releases/recording.ts';
import { isTestedRelease } from '../../support/tested-labs.ts';
import { testPrograms } from './test-programs.ts';
import { testStoredData } from './test-stored-data.ts';
import { testUpdates } from './test-updates.ts';

/** Registers a release's tests in the `commands` tier. */
export function testRelease(release: string): void {
  if (!isInBetween(release)) testProgramsAndUpdates(release);
  describe.each([release].filter(isTestedRelease))('%s: stored data', () => {
    testStoredData(release);
  });
}

export function testProgramsAndUpdates(release: string): void {
  describe(`${release}: programs`, async () => {
    await testPrograms(release);
  });
  describe.each([release].filter(isTestedRelease))('%s: updates', () => {
    testUpdates(release);
  });
}
