/** The clerk (client library) finds the leader and retries until it gets a result. */
import type { Millis, NodeId } from '#harness';
import type { Index } from '#lab3';
import type { IndexedReply, IndexedRequest } from './reads.ts';
import {
  DEADLINE,
  type CallOptions,
  type Clerk,
  type ClerkEnv,
  type CreateClerk,
  type Operation,
  type Outcome,
} from '../../../../../labs/lab4-kv/types.ts';

const RPC_TIMEOUT: Millis = 300;
const PAUSE: Millis = 100;

class KvClerk implements Clerk {
  readonly env: ClerkEnv;
  readonly servers: readonly NodeId[];
  /** The position in `servers` of the server that answered last. */
  lastAnswered = 0;
  clientId: string | undefined;
  sequenceNum = 0;
  /** The highest index in any reply so far. */
  seen: Index = 0;

  constructor(env: ClerkEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
  }

  async call(operation: Operation, options: CallOptions = {}): Promise<Outcome> {
    const { within = DEADLINE, read } = options;
    const deadline = this.env.now() + within;
    if (this.clientId === undefined) {
      const registered = await this.retry(deadline, (server, timeout) =>
        this.env.rpc.call(server, 'RegisterClient', {}, { timeout }),
      );
      if (registered?.status !== 'ok') return { status: 'unknown' };
      this.clientId = registered.clientId;
      this.sequenceNum = 0;
    }
    const session = { clientId: this.clientId, sequenceNum: ++this.sequenceNum };
    const request: IndexedRequest = { operation, session };
    if (read === 'session') request.seen = this.seen;
    const reply = await this.retry<IndexedReply>(deadline, (server, timeout) =>
      this.env.rpc.call(server, 'ClientRequest', request, { timeout }),
    );
    this.seen = Math.max(this.seen, reply?.lastApplied ?? 0);
    if (reply?.status === 'session-expired') this.clientId = undefined;
    if (reply?.status !== 'ok') return { status: 'unknown' };
    return { status: 'ok', answer: reply.answer };
  }

  /** Tries the servers in turn. Returns the first final reply, or undefined at the deadline. */
  async retry<Reply extends { status: string }>(
    deadline: Millis,
    send: (server: NodeId, timeout: Millis) => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    for (let tries = 0; this.env.now() < deadline; tries++) {
      const position = (this.lastAnswered + tries) % this.servers.length;
      const timeout = Math.min(RPC_TIMEOUT, deadline - this.env.now());
      const reply = await send(this.servers[position] ?? '', timeout);
      if (reply?.status === 'ok' || reply?.status === 'session-expired') {
        this.lastAnswered = position;
        return reply;
      }
      if ((tries + 1) % this.servers.length === 0)
        await this.env.sleep(Math.min(PAUSE, deadline - this.env.now()));
    }
    return undefined;
  }
}

export const createClerk: CreateClerk = (env, servers) => new KvClerk(env, servers);
