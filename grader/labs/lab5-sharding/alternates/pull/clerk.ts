import type { Millis, NodeId } from '#harness';
import type {
  CallOptions,
  Clerk,
  ClientRequestArgs,
  ClientRequestReply,
  Operation,
  Outcome,
  RegisterClientReply,
} from '#lab4';
import {
  FIRST_CONFIG,
  shardOf,
  type ClientEnv,
  type Config,
  type CreateClerk,
  type Shard,
  type WrongGroup,
} from '../../../../../labs/lab5-sharding/types.ts';
import { Directory } from './directory.ts';
import { REPLY_TIMEOUT, Servers } from './servers.ts';

type Session = { readonly clientId: string; calls: number };
/** A call in progress. Once `isOver` is set, it stops retrying. */
type Call = { readonly shard: Shard; isOver: boolean };

const UNKNOWN: Outcome = { status: 'unknown' };
/** As in Lab 4. */
const DEADLINE: Millis = 10_000;
const PAUSE: Millis = 60;

/** Keeps one session per shard, and refreshes its shard map after `wrong-group` or a timeout. */
class MapClerk implements Clerk {
  readonly #env: ClientEnv;
  readonly #directory: Directory;
  readonly #sessions = new Map<Shard, Session>();
  readonly #groups = new Map<string, Servers>();
  #config: Config = FIRST_CONFIG;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.#env = env;
    this.#directory = new Directory(env, directory);
  }

  async call(operation: Operation, { within = DEADLINE }: CallOptions = {}): Promise<Outcome> {
    const call: Call = { shard: shardOf(operation.key), isOver: false };
    const timeOver = this.#env.sleep(within).then(() => UNKNOWN);
    const outcome = await Promise.race([this.#execute(call, operation), timeOver]);
    call.isOver = true;
    return outcome;
  }

  async #execute(call: Call, operation: Operation): Promise<Outcome> {
    const { shard } = call;
    const session = this.#sessions.get(shard) ?? (await this.#register(call));
    if (!session || call.isOver) return UNKNOWN;
    const { clientId } = session;
    const args: ClientRequestArgs = {
      operation,
      session: { clientId, sequenceNum: ++session.calls },
    };
    const reply = await this.#ask<ClientRequestReply>(call, (to, options) =>
      this.#env.rpc.call(to, 'ClientRequest', args, options),
    );
    if (reply?.status === 'ok') return reply;
    // The reply may come late: by now, another call may have opened a new session.
    if (reply?.status === 'session-expired' && this.#sessions.get(shard) === session)
      this.#sessions.delete(shard);
    return UNKNOWN;
  }

  async #register(call: Call): Promise<Session | undefined> {
    const { shard } = call;
    const reply = await this.#ask<RegisterClientReply>(call, (to, options) =>
      this.#env.rpc.call(to, 'RegisterClient', { shard }, options),
    );
    if (reply?.status !== 'ok' || call.isOver) return undefined;
    const session: Session = { clientId: reply.clientId, calls: 0 };
    this.#sessions.set(shard, session);
    return session;
  }

  /** Retries until the shard's owner answers. Returns undefined if the call times out. */
  async #ask<R extends { readonly status: string }>(
    call: Call,
    send: (
      to: NodeId,
      options: { readonly timeout: Millis },
    ) => Promise<R | WrongGroup | undefined>,
  ): Promise<R | undefined> {
    for (let refusals = 0; !call.isOver; refusals++) {
      const servers = this.#findServers(call.shard);
      const reply = await (servers && send(servers.favourite, { timeout: REPLY_TIMEOUT }));
      if (reply?.status === 'ok' || reply?.status === 'session-expired') return reply as R;
      // `wrong-group` applies to the whole group. After any other failure, try the next server.
      if (reply?.status !== 'wrong-group') servers?.skip();
      if (call.isOver) return undefined;
      const isMapOld = !reply || reply.status === 'wrong-group';
      const hasNews = isMapOld && (await this.#readMap());
      const isRoundOver = (refusals + 1) % (servers?.names.length ?? 1) === 0;
      if (!hasNews && (isMapOld || isRoundOver)) await this.#env.sleep(PAUSE);
    }
    return undefined;
  }

  /** Reads newer configurations while the directory has any. Returns whether the map changed. */
  async #readMap(): Promise<boolean> {
    const { num } = this.#config;
    let next = await this.#directory.read(num + 1);
    while (next) {
      // A call that timed out may still be running this loop, and may have stored a newer map.
      if (next.num > this.#config.num) this.#config = next;
      next = await this.#directory.read(this.#config.num + 1);
    }
    return this.#config.num > num;
  }

  #findServers(shard: Shard): Servers | undefined {
    const owner = this.#config.shards[shard] ?? null;
    const names = owner === null ? undefined : this.#config.groups[owner];
    if (!names) return undefined;
    const key = names.join(' ');
    const servers = this.#groups.get(key) ?? new Servers(names);
    this.#groups.set(key, servers);
    return servers;
  }
}

export const createClerk: CreateClerk = (env, directory) => new MapClerk(env, directory);
