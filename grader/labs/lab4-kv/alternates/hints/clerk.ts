/** Part B. The clerk (client library) finds the leader and retries until it gets a result. */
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

/** Long enough for a leader to commit a request on a slow network. */
const RPC_TIMEOUT: Millis = 300;
/** The pause after trying every server, which gives an election time to finish. */
const PAUSE: Millis = 100;

class KvClerk implements Clerk {
  readonly env: ClerkEnv;
  readonly servers: readonly NodeId[];
  /** The position in `servers` of the server to try next. */
  target = 0;
  /** Undefined while the clerk has no session. */
  clientId: string | undefined;
  /** The number of the latest call. */
  sequenceNum = 0;
  /** The highest index that has come with a result. */
  seen: Index = 0;

  constructor(env: ClerkEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
  }

  /** Executes one operation, registering first if necessary. */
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
    this.sequenceNum++;
    const session = { clientId: this.clientId, sequenceNum: this.sequenceNum };
    const request: IndexedRequest = { operation, session };
    if (read === 'session') request.seen = this.seen;
    const reply = await this.retry<IndexedReply>(deadline, (server, timeout) =>
      this.env.rpc.call(server, 'ClientRequest', request, { timeout }),
    );
    // Don't retry in a new session: the operation may have been executed in the old one.
    if (reply?.status === 'session-expired') this.clientId = undefined;
    if (reply?.status !== 'ok') return { status: 'unknown' };
    this.seen = Math.max(this.seen, reply.lastApplied ?? 0);
    return { status: 'ok', answer: reply.answer };
  }

  /** Tries the servers in turn. Returns the first final reply, or undefined at the deadline. */
  async retry<Reply extends { status: string }>(
    deadline: Millis,
    send: (server: NodeId, timeout: Millis) => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    const timeLeft = (): Millis => Math.max(0, deadline - this.env.now());
    for (let tries = 1; timeLeft() > 0; tries++) {
      const server = this.servers[this.target] as NodeId;
      const timeout = Math.min(RPC_TIMEOUT, timeLeft());
      const reply = await send(server, timeout);
      if (reply?.status === 'ok' || reply?.status === 'session-expired') return reply;
      this.target = (this.target + 1) % this.servers.length;
      if (tries % this.servers.length === 0) await this.env.sleep(Math.min(PAUSE, timeLeft()));
    }
    return undefined;
  }
}

export const createClerk: CreateClerk = (env, servers) => new KvClerk(env, servers);
