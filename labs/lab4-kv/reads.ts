/** Part D (challenge): a server whose reads bypass the log. */
import { todo } from '#harness';
import type { CreateServer } from './types.ts';

/**
 * Part D tests this server, while parts A to C test the one in server.ts. Export your class from
 * server.ts, extend it here, and change only how it handles reads:
 *
 * - D1: the leader calls Raft's `readIndex`, waits until it has applied the log up to that index,
 *   and answers from its local copy. What must a new leader do first if no client writes?
 * - TODO D2: a follower gets the read index by sending `ReadIndex` to the other servers.
 * - TODO D3: a session read doesn't need the leader. How does the server know whether its copy is
 *   recent enough for this clerk? The client side of this step belongs in clerk.ts.
 *
 * Your replica needs `readIndex` and `waitUntilApplied`: see types.ts.
 */
export const createReadIndexServer: CreateServer = () => todo('D1');
