/** Part D (challenge): atomic transactions across shards. */
import { todo } from '#harness';
import type { CreateGroup, CreateTransactionClerk } from './types.ts';

/**
 * Creates the servers for Part D; Parts B and C use the servers in group.ts. Export your class from
 * group.ts, and extend it here to handle these cases:
 *
 * - D1: lock a transaction's keys and reply with their values. A clerk later sends the decision to
 *   commit or abort. Until then, what should the server reply to requests for a locked key?
 * - D3: a request to lock keys may arrive long after its transaction was decided.
 * - D4: a shard may migrate while some of its keys are locked.
 */
export const createTransactionGroup: CreateGroup = () => todo('D1');

/**
 * Creates a clerk that extends the one in clerk.ts with `transact`:
 *
 * - D1: lock the keys one shard at a time, decide, and then send the decision to each shard.
 * - D2: write the decision to the directory before you send it to any group.
 * - D3: a client that holds a lock that you need may have crashed. Who decides its transaction?
 */
export const createTransactionClerk: CreateTransactionClerk = () => todo('D1');
