/** Part B. The clerk (client library) finds the leader and retries until it gets a result. */
import { todo, type NodeId } from '#harness';
import {
  DEADLINE,
  type CallOptions,
  type Clerk,
  type ClerkEnv,
  type CreateClerk,
  type Operation,
  type Outcome,
} from './types.ts';

class KvClerk implements Clerk {
  readonly env: ClerkEnv;
  readonly servers: readonly NodeId[];
  // ---- B1: which server to try first · B2: a client ID and a sequence number ----

  constructor(env: ClerkEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
  }

  /** B1: retry until a server returns a result. B2: add a session. C3: register first. */
  async call(operation: Operation, { within = DEADLINE }: CallOptions = {}): Promise<Outcome> {
    return todo('B1');
  }
}

export const createClerk: CreateClerk = (env, servers) => new KvClerk(env, servers);
