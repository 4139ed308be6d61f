/** Helpers that start the solution with one of its classes replaced by a mutant's. */
import { startWith, type Start } from '../../../../../labs/lab4-kv/node.ts';
import type { KvClerk } from '../../../../../solutions/lab4-kv/clerk.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import type { LogReplica } from '../../../../../solutions/lab4-kv/replica.ts';
import { createServerOf, type KvServer } from '../../../../../solutions/lab4-kv/server.ts';
import { createKv, type KvSessions } from '../../../../../solutions/lab4-kv/sessions.ts';

export const startWithClerk = (Clerk: typeof KvClerk): Start =>
  startWith({ ...parts, createClerk: (env, servers) => new Clerk(env, servers) });

export const startWithServer = (Server: typeof KvServer): Start =>
  startWith({ ...parts, createServer: (...args) => new Server(...args).start() });

export const startWithReadIndexServer = (Server: typeof KvServer): Start =>
  startWith({ ...parts, createReadIndexServer: (...args) => new Server(...args).start() });

/** Replaces one half of the server: its replica or its state machine. */
const startWithHalf = (half: Partial<typeof parts>): Start =>
  startWith({ ...parts, ...half, createServer: createServerOf({ ...parts, ...half }) });

export const startWithReplica = (Replica: typeof LogReplica): Start =>
  startWithHalf({ createReplica: (...args) => new Replica(...args) });

export const startWithSessions = (Sessions: typeof KvSessions): Start =>
  startWithHalf({ kv: createKv(new Sessions()) });
