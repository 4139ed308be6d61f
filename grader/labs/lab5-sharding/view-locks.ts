/** Tracks the locks that each group has confirmed, by replying `prepared`, and not yet released. */
import { shorten, type EventOf, type Plain } from '#harness';
import type { GroupId } from '../../../labs/lab5-sharding/types.ts';
import { isFields, toText } from '../../kit/values.ts';
import type { CardLine } from '../../viewer/lab-view.ts';

/** What a request says about one transaction's keys in one shard. */
type Lock = { readonly id: string; readonly shard: string; readonly keys: readonly string[] };

export type Locks = {
  readonly confirmed: readonly (Lock & { readonly group: GroupId })[];
  /** The requests that haven't been answered, by sender and call ID. */
  readonly pending: { readonly [call: string]: Lock };
};

export const NO_LOCKS: Locks = { confirmed: [], pending: {} };

const listKeys = (operations: Plain | undefined): string[] =>
  Array.isArray(operations) ? operations.filter(isFields).map(({ key }) => toText(key)) : [];

/** @param group the sender's group, if it belongs to one */
export function followLocks(
  locks: Locks,
  group: GroupId | undefined,
  { node, to, message }: EventOf<'send'>,
): Locks {
  if (!isFields(message)) return locks;
  const { method, call, args, reply } = message;
  if (method !== 'PrepareTransaction' && method !== 'DecideTransaction') return locks;
  if (isFields(args)) {
    const { id, shard, operations } = args;
    const lock = { id: toText(id), shard: toText(shard), keys: listKeys(operations) };
    return { ...locks, pending: { ...locks.pending, [`${node} ${toText(call)}`]: lock } };
  }

  const { [`${to} ${toText(call)}`]: lock, ...pending } = locks.pending;
  if (!lock || group === undefined || !isFields(reply)) return locks;
  // A lock moves with its shard, so the group that releases it may not be the one that granted it.
  const others = locks.confirmed.filter(({ id, shard }) => id !== lock.id || shard !== lock.shard);
  if (reply['status'] === 'prepared')
    return { pending, confirmed: [...others, { ...lock, group }] };
  return { pending, confirmed: reply['status'] === 'ok' ? others : locks.confirmed };
}

export function describeLocks({ confirmed }: Locks, group: GroupId): CardLine[] {
  const chips = confirmed
    .filter((lock) => lock.group === group)
    .flatMap(({ id, keys }) => keys.map((key) => ({ text: `${shorten(key)} for ${shorten(id)}` })));
  return chips.length > 0 ? [{ name: 'confirmed lock', chips }] : [];
}
