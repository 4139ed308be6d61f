import type { Story } from '../../../kit/story.ts';
import { seedNumber } from '../../../kit/wide/index.ts';

/**
 * Whether this run should be long enough to exceed limits on the number or size of stored results.
 * Long runs are slow, so only odd-numbered seeds get one. Use a witness to check that one happened.
 */
export const isLongRun = (story: Pick<Story, 'seed'>): boolean => seedNumber(story) % 2 === 1;
