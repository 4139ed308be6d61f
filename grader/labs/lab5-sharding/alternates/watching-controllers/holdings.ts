/** A group's per-shard state, and a pure function for each migration step. */
import type { KvState } from '#lab4';
import type { Shard } from '../../../../../labs/lab5-sharding/types.ts';

export type Holding = {
  /** The last configuration that moved this shard to or from the group. */
  readonly num: number;
  /** The shard's data and sessions as a Lab 4 state, or null after deletion. */
  readonly state: KvState | null;
  readonly isFrozen: boolean;
};
export type Holdings = { readonly [shard: Shard]: Holding };

/** Whether the group may answer requests for this shard. */
export function isServing(held: Holding | undefined): held is Holding {
  return held !== undefined && held.state !== null && !held.isFrozen;
}

// Steps can be delayed, duplicated, or sent by a lagging controller. A group responds as follows:
//
//   Shard's state in this group         | Freeze(5)              | Install(5) | Delete(5)
//   serving, num < 5                    | freezes it             | –          | no-op
//   frozen, num = 5                     | returns the same state | no-op      | deletes it
//   deleted or serving, num = 5         | returns null (done)    | no-op      | no-op
//   any state, num > 5                  | returns null (done)    | no-op      | no-op
//   frozen or deleted, num < 5          | not arrived yet        | serves it  | no-op
//   never held                          | not arrived yet        | serves it  | no-op

/**
 * Freezes a shard. Returns its updated `Holding` and the state to send to the new owner. The state
 * is null if the move has already finished, and undefined if the shard hasn't arrived yet.
 */
export function freeze(
  held: Holding | undefined,
  num: number,
): { held: Holding | undefined; state: KvState | null | undefined } {
  if (held && held.num >= num) return { held, state: isFrozenFor(held, num) ? held.state : null };
  if (!isServing(held)) return { held, state: undefined };
  return { held: { num, state: held.state, isFrozen: true }, state: held.state };
}

/** Installs a shard, unless the step is stale. For a new shard, pass Lab 4's `kv.empty`. */
export function install(
  held: Holding | undefined,
  num: number,
  state: KvState,
): Holding | undefined {
  return held && held.num >= num ? held : { num, state, isFrozen: false };
}

/** Deletes a frozen shard's data, but keeps `num` so that stale steps can be recognized. */
export function remove(held: Holding | undefined, num: number): Holding | undefined {
  return held && isFrozenFor(held, num) ? { ...held, state: null } : held;
}

function isFrozenFor(held: Holding, num: number): boolean {
  return held.isFrozen && held.num === num;
}
