import type { Story } from '../../../kit/story.ts';
import { seedNumber } from '../../../kit/wide/index.ts';

/**
 * Whether a run goes on until what is kept by number, or by size, is more than may be kept. That
 * takes most of its time, so only each second run does, the first among them; a witness says that
 * one of them did.
 */
export const isLongRun = (story: Pick<Story, 'seed'>): boolean => seedNumber(story) % 2 === 1;
