/** Pure functions that update a group's copy of a shard (its holding) during a migration. */
import type { KvState } from '#lab4';
import type { Shard } from '../../../../../labs/lab5-sharding/types.ts';

export type Holding = {
  /** The configuration number of the last migration step that changed this holding. */
  readonly num: number;
  /** The shard's data and sessions as a Lab 4 state, or null if the group has deleted it. */
  readonly state: KvState | null;
  readonly isFrozen: boolean;
};
export type Holdings = { readonly [shard: Shard]: Holding };

/** B1. Returns true if a group with this holding serves requests for the shard. */
export function isServing(held: Holding | undefined): boolean {
  return held !== undefined && held.state !== null && !held.isFrozen;
}

/**
 * B3. Returns the holding after a freeze, and the state to send to the new owner, which is
 * undefined if the shard hasn't arrived yet. C1: it is null if the shard has already moved on.
 */
export function freeze(
  held: Holding | undefined,
  num: number,
): { held: Holding | undefined; state: KvState | null | undefined } {
  if (!held) return { held, state: undefined };
  // A later migration, or this one's install, has already happened here.
  if (num < held.num || (num === held.num && !held.isFrozen)) return { held, state: null };
  if (isServing(held)) return { held: { ...held, num, isFrozen: true }, state: held.state };
  // The copy was frozen either by this migration, or by an earlier one and is out of date.
  return { held, state: num === held.num ? held.state : undefined };
}

/** B1. Returns the holding after an install. A new shard's state is Lab 4's `kv.empty`. */
export function install(
  held: Holding | undefined,
  num: number,
  state: KvState,
): Holding | undefined {
  if (held && num <= held.num) return held;
  return { num, state, isFrozen: false };
}

/** B5. Returns the holding after a delete. */
export function remove(held: Holding | undefined, num: number): Holding | undefined {
  return held?.isFrozen && num === held.num ? { ...held, state: null } : held;
}
