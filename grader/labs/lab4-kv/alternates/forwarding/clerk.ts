import type { Millis, NodeId } from '#harness';
import {
  DEADLINE,
  type CallOptions,
  type Clerk,
  type ClerkEnv,
  type CreateClerk,
  type Operation,
  type Outcome,
} from '../../../../../labs/lab4-kv/types.ts';

const FIRST_TIMEOUT: Millis = 250;
const LONGEST_TIMEOUT: Millis = 900;
/** Don't send a request this close to the deadline, since the reply couldn't arrive in time. */
const TOO_LITTLE: Millis = 1;

type Ask<R> = (server: NodeId, timeout: Millis) => Promise<R | undefined>;

/** Starts with a random server and sticks with it while it answers, even if it isn't the leader. */
class KvClerk implements Clerk {
  readonly #env: ClerkEnv;
  readonly #servers: readonly NodeId[];
  #current: number;
  #clientId: string | undefined;
  #calls = 0;

  constructor(env: ClerkEnv, servers: readonly NodeId[]) {
    this.#env = env;
    this.#servers = servers;
    this.#current = Math.floor(env.random() * servers.length);
  }

  async call(operation: Operation, { within = DEADLINE }: CallOptions = {}): Promise<Outcome> {
    const end = this.#env.now() + within;
    this.#clientId ??= await this.#register(end);
    const clientId = this.#clientId;
    if (clientId === undefined) return { status: 'unknown' };
    const session = { clientId, sequenceNum: ++this.#calls };
    const reply = await this.#askUntil(end, (server, timeout) =>
      this.#env.rpc.call(server, 'ClientRequest', { operation, session }, { timeout }),
    );
    if (reply?.status === 'ok') return { status: 'ok', answer: reply.answer };
    if (reply?.status === 'session-expired') this.#clientId = undefined;
    return { status: 'unknown' };
  }

  async #register(end: Millis): Promise<string | undefined> {
    const reply = await this.#askUntil(end, (server, timeout) =>
      this.#env.rpc.call(server, 'RegisterClient', {}, { timeout }),
    );
    if (reply?.status !== 'ok') return undefined;
    this.#calls = 0;
    return reply.clientId;
  }

  /** Tries the servers in turn. Resolves with undefined only once the deadline `end` has passed. */
  async #askUntil<R extends { readonly status: string }>(
    end: Millis,
    ask: Ask<R>,
  ): Promise<R | undefined> {
    const left = (): Millis => end - this.#env.now();
    for (let attempt = 0; left() > TOO_LITTLE; attempt++) {
      const round = Math.floor(attempt / this.#servers.length);
      const timeout = Math.min(FIRST_TIMEOUT * (round + 1), LONGEST_TIMEOUT, left());
      const reply = await ask(this.#servers[this.#current] ?? '', timeout);
      if (reply?.status === 'ok' || reply?.status === 'session-expired') return reply;
      this.#current = (this.#current + 1) % this.#servers.length;
      // A whole round without an answer: there is no leader, so give the election some time.
      const isRoundOver = (attempt + 1) % this.#servers.length === 0;
      const pause = isRoundOver ? 40 + 40 * this.#env.random() : 0;
      await this.#env.sleep(Math.max(0, Math.min(pause, left())));
    }
    await this.#env.sleep(Math.max(0, left()));
    return undefined;
  }
}

export const createClerk: CreateClerk = (env, servers) => new KvClerk(env, servers);
