import { LABS } from '../../labs/index.ts';
import { TESTED_LABS_VARIABLE } from '../../tools/vitest/select-tests.ts';
import { listReleases } from './releases/recording.ts';

const named = process.env[TESTED_LABS_VARIABLE]?.match(/\w+/g);

/** The labs that a slow test of every lab must cover in this run. */
export const TESTED_LABS = LABS.filter(({ id }) => named?.includes(id) ?? true);

/**
 * Whether to test a release's stored files in this run. Every release stored them from the same
 * scenarios, so in `npm test lab3`, the newest release stands in for the others.
 */
export const isTestedRelease = (release: string): boolean =>
  !named || release === listReleases().at(-1);
