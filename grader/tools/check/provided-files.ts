import { LABS } from '../../labs/index.ts';

/**
 * The provided files that any implementation of a lab may import. This excludes `index.ts`, because
 * it imports the student's code.
 */
export const PROVIDED_FILES: ReadonlyMap<string, readonly string[]> = new Map(
  LABS.map(({ folder, given }) => [folder, given.filter((file) => file !== 'index.ts')]),
);
