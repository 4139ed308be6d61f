/** The server's deduplication state for each client, in memory and on disk. */
import type { NodeId } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import type { Books, CallId, Result, ServerEnv } from '../../../../../labs/lab1-rpc/types.ts';
import { nameOf, type CallName } from './protocol.ts';
import { add, includes, type Ranges } from './ranges.ts';

/** A reply that hasn't been acknowledged yet, and its recipient. */
export type Unacknowledged = { readonly to: NodeId; readonly result: Result };
type Client = {
  readonly acknowledged: Ranges;
  readonly replies: { readonly [number: string]: Unacknowledged };
};
type All = { readonly [client: string]: Client };

export function openMemory(env: ServerEnv) {
  /**
   * The in-memory copy, which differs from the disk only by unsaved acknowledgments. If a crash
   * loses those, the server resends the replies and the clients acknowledge them again.
   */
  let all = (env.disk.load('memory') ?? {}) as All;
  const clientOf = ({ client }: CallName): Client =>
    findOwn(all, client) ?? { acknowledged: [], replies: {} };

  return {
    reply: (name: CallName): Unacknowledged | undefined => clientOf(name).replies[name.number],
    isOver: (name: CallName): boolean => includes(clientOf(name).acknowledged, name.number),
    unacknowledged: (): CallName[] =>
      Object.entries(all).flatMap(([client, { replies }]) =>
        Object.keys(replies).map((number) => ({ client, number: Number(number) })),
      ),
    /** Saves the bank's ledger and the reply in one atomic write. */
    commit(name: CallName, books: Books, reply: Unacknowledged): void {
      const client = clientOf(name);
      const replies = { ...client.replies, [name.number]: reply };
      env.disk.save({ books, memory: { ...all, [name.client]: { ...client, replies } } });
      // Reload to get a frozen copy. The next save can reuse frozen values without cloning them.
      all = env.disk.load('memory') as All;
    },
    /**
     * Records an acknowledgment. Losing one is harmless, so it isn't saved until the next commit.
     */
    release(id: CallId): void {
      const name = nameOf(id);
      if (name.client === '' || !Number.isSafeInteger(name.number)) return;
      const { [name.number]: _, ...replies } = clientOf(name).replies;
      const acknowledged = add(clientOf(name).acknowledged, name.number);
      all = { ...all, [name.client]: { acknowledged, replies } };
    },
  };
}
