/** The clerk that clients call. It routes each shard's Lab 4 clerk to that shard's owner. */
import type { Args, Millis, NodeId, Reply } from '#harness';
import { start as kvNode } from '#lab4';
import type { CallOptions, Clerk, ClientRequestArgs, Operation, Outcome } from '#lab4';
import { Configs } from './configs.ts';
import { shardOf } from '../../../../../labs/lab5-sharding/types.ts';
import type {
  ClientEnv,
  CreateClerk,
  Shard,
  ShardProtocol,
  WrongGroup,
} from '../../../../../labs/lab5-sharding/types.ts';
import {
  withCalls,
  type RoutedArgs,
  type RoutedMethod,
  type RoutedReply,
} from '../../../../../labs/lab5-sharding/with-calls.ts';

/** Placeholder server IDs for a Lab 4 clerk. Each is an index into a group's server list. */
const PLACES: readonly NodeId[] = ['0', '1', '2'];
/** The pause before a retry, and between reads of the map. */
const PAUSE: Millis = 50;
/** The longest wait for a reply before the clerk suspects that its map is stale. */
const MAX_TIMEOUT: Millis = 1000;

/** A group's reply, with `not-leader` in place of `wrong-group`. */
export type OwnerReply<M extends keyof ShardProtocol> =
  | Exclude<Reply<ShardProtocol, M>, WrongGroup>
  | { status: 'not-leader' };

export class RoutedClerk implements Clerk {
  readonly env: ClientEnv;
  readonly configs: Configs;
  readonly clerks = new Map<Shard, Clerk>();
  isReadingMap = false;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.env = env;
    this.configs = new Configs(env, directory);
  }

  /** Given: the shard's Lab 4 clerk handles sequence numbers, retries and the deadline. */
  call(operation: Operation, options?: CallOptions): Promise<Outcome> {
    const shard = shardOf(operation.key);
    const clerk = this.clerks.get(shard) ?? this.createClerkOf(shard);
    this.clerks.set(shard, clerk);
    return clerk.call(operation, options);
  }

  createClerkOf(shard: Shard): Clerk {
    const env = withCalls(this.env, (place, method, args, { timeout = 300 }) =>
      this.route(shard, Number(place), method, args, timeout),
    );
    return kvNode.createClerk(env, PLACES);
  }

  /**
   * B2. Sends a request to a server of the shard's current owner. Returns the reply, or undefined
   * on a timeout. A Lab 4 clerk doesn't understand `wrong-group`, so it gets `not-leader` instead.
   */
  async route(
    shard: Shard,
    place: number,
    method: RoutedMethod,
    args: RoutedArgs,
    timeout: Millis,
  ): Promise<RoutedReply | undefined> {
    const request = method === 'RegisterClient' ? { ...args, shard } : (args as ClientRequestArgs);
    return this.sendToOwner(shard, place, method, request, timeout);
  }

  /** Like `route`, but for any request that a group handles. */
  async sendToOwner<M extends keyof ShardProtocol>(
    shard: Shard,
    place: number,
    method: M,
    request: Args<ShardProtocol, M>,
    timeout: Millis,
  ): Promise<OwnerReply<M> | undefined> {
    const deadline = this.env.now() + timeout;
    const server = this.findServer(shard, place);
    if (server !== undefined) {
      const options = { timeout: Math.min(timeout, MAX_TIMEOUT) };
      const reply = await this.env.rpc.call(server, method, request, options);
      if (reply === undefined) this.refreshMap();
      if (reply?.status !== 'wrong-group') return reply as OwnerReply<M> | undefined;
    }
    // The shard has no owner in our map, or that owner doesn't serve it.
    this.refreshMap();
    await this.env.sleep(Math.min(PAUSE, deadline - this.env.now()));
    return { status: 'not-leader' };
  }

  /** Returns a server of the shard's owner in the newest known map, if it has an owner. */
  findServer(shard: Shard, place: number): NodeId | undefined {
    const { shards, groups } = this.configs.newest;
    const owner = shards[shard];
    const servers = owner ? groups[owner] : undefined;
    return servers?.[place % servers.length];
  }

  /** Starts reading the directory in the background, unless a read is already running. */
  refreshMap(): void {
    if (this.isReadingMap) return;
    this.isReadingMap = true;
    this.env.spawn('read the map', async () => {
      await this.configs.read();
      await this.env.sleep(PAUSE);
      this.isReadingMap = false;
    });
  }
}

export const createClerk: CreateClerk = (env, directory) => new RoutedClerk(env, directory);
