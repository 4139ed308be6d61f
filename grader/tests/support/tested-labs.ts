import { test } from 'vitest';
import { LABS } from '../../labs/index.ts';
import { TESTED_LABS_VARIABLE } from '../../tools/vitest/select-tests.ts';
import { listReleases } from './releases/recording.ts';

const named = process.env[TESTED_LABS_VARIABLE]?.match(/\w+/g);

/** The labs that a slow test of every lab must cover in this run. */
export const TESTED_LABS = LABS.filter(({ id }) => named?.includes(id) ?? true);

/**
 * Like `test`, for a slow test that depends on fewer labs than the rest of its file, or on none. A
 * run for other labs skips it.
 */
export const testWith = (...ids: readonly string[]): ReturnType<typeof test.runIf> =>
  test.runIf(!named || ids.some((id) => named.includes(id)));

/**
 * Whether to test a release's stored files and `suite check` in this run. They differ little between
 * releases, so in `npm test lab3`, the newest release stands in for the others.
 */
export const isTestedRelease = (release: string): boolean =>
  !named || release === listReleases().at(-1);
