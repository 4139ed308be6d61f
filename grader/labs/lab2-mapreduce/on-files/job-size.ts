/** The size of a job's map output, and the limits on it that step A1 promises. */
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';

export const MAX_PAIRS = 100_000;
export const MAX_PAIR_BYTES = 4_000_000;

/** A number of pairs, and their size as JSON. */
export type PairsSize = { readonly pairs: number; readonly bytes: number };

export const measurePairs = (pairs: readonly Pair[]): PairsSize => ({
  pairs: pairs.length,
  bytes: Buffer.byteLength(JSON.stringify(pairs)),
});
