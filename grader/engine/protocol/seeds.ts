/** Part of every seed, so changing it changes every run. */
export const SEED_FORMAT_VERSION = '1';

/**
 * Returns the seed of a scenario's i-th run, counting from 1. It's the same on every machine.
 * @param key selects a different seed. It isn't secret: see salt.ts.
 */
export const createSeed = (scenario: string, i: number, key = ''): string =>
  `${SEED_FORMAT_VERSION}/${scenario}/${i}${key && `/${key}`}`;
