/** Decides whether `npm run grade` is a practice run, and what it may then use. */
import type { Practice } from '../../../engine/parent/score/practice.ts';
import { useResultCache } from '../../../practice/saved/result-cache.ts';
import { CI_VARIABLES } from '../../../util/ci-variables.ts';
import type { Flags } from '../../declarations/index.ts';

/** Each of these flags makes the run an official grade, since scripts and graders use them. */
const OFFICIAL_FLAGS = [
  'json',
  'format',
  'output',
  'verify',
  'suites',
  'no-suites',
  'salt',
  'seed-key',
  'budget',
] as const;

/** A CI server takes no shortcuts and no second look, but prints the same report as a laptop. */
export const isOnCiServer = (): boolean => CI_VARIABLES.some((name) => process.env[name]);

/** @returns undefined for an official grade */
export function createPractice(flags: Flags<'grade'>): Practice | undefined {
  if (OFFICIAL_FLAGS.some((flag) => flags[flag] !== undefined)) return undefined;
  const takesShortcuts = !isOnCiServer();
  return {
    cacheResults: takesShortcuts && !flags.fresh ? useResultCache : undefined,
    stopsAtHangs: takesShortcuts && !flags['keep-going'],
    triesOpenTests: true,
  };
}
