import type { Story } from '../../../kit/story.ts';
import { seedNumber } from '../../../kit/wide/index.ts';

/**
 * Whether to run the long version of a scenario, which tests limits on the number or size of stored
 * results. Long runs are slow, so this is true only for odd-numbered seeds. Add a witness to make
 * sure that at least one seed ran the long version.
 */
export const isLongRun = (story: Pick<Story, 'seed'>): boolean => seedNumber(story) % 2 === 1;
