/** The solution, with any of its jobs moved to a loop that wakes up on a timer. */
import type { Millis } from '#harness';
import { startWith, type Start } from '../../../../labs/lab1-rpc/node.ts';
import type { ClientEnv } from '../../../../labs/lab1-rpc/types.ts';
import { parts } from '../../../../solutions/lab1-rpc/index.ts';
import { pollInbox } from '../../poll-inbox.ts';

/** The period of each job's loop. A job without one is done immediately, as in the solution. */
export type Pace = {
  /** Handling the replies that have reached a client. */
  readonly client?: Millis;
  /** Handling the requests that have reached a server. */
  readonly server?: Millis;
};

export function startWithPace({ client, server }: Pace): Start {
  const pace = (env: ClientEnv): ClientEnv => (client ? pollInbox(env, client) : env);
  return startWith({
    ...parts,
    createClient: (env) => parts.createClient(pace(env)),
    createDurableClient: (env) => parts.createDurableClient(pace(env)),
    createServer: (env, bank) => parts.createServer(server ? pollInbox(env, server) : env, bank),
  });
}
