import type { Index } from '../../../../../labs/lab3-raft/types.ts';

/**
 * The bounds of a binary search for where a peer's log diverges: it matches through `match`, but
 * not at `ceiling`. No conflict hints are needed.
 */
export type Known = {
  readonly match: Index;
  readonly ceiling: Index;
  /** The first index to try: the end of the leader's log, which usually matches. */
  readonly guess?: Index;
};

export const unknown = (last: Index): Known => ({ match: 0, ceiling: last + 1, guess: last });

/** Returns the next `prevLogIndex` to try, or undefined if the peer needs a snapshot. */
export function prevToAsk({ match, ceiling, guess }: Known, base: Index): Index | undefined {
  const low = Math.max(match, base);
  if (ceiling <= low) return undefined;
  return Math.max(low, guess ?? Math.floor((low + ceiling) / 2));
}

export function accepted({ match, ceiling }: Known, index: Index): Known {
  const higher = Math.max(match, index);
  return { match: higher, ceiling: Math.max(ceiling, higher + 1) };
}

/** Lowers the ceiling after a rejection. Ignores stale rejections at or below `match`. */
export function refused(known: Known, prevLogIndex: Index): Known {
  const { match, ceiling } = known;
  if (prevLogIndex <= match) return known;
  return { match, ceiling: Math.min(ceiling, prevLogIndex) };
}
