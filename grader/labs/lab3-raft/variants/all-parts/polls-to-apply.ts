import { startWithPace } from '../paced.ts';

/** Spends nearly all of the 500 ms that step B3 allows for polling on the loop that applies. */
export const start = startWithPace({ apply: 499 });
