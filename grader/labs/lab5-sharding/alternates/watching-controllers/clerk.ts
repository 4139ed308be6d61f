/** The sharded clerk: one Lab 4 clerk per shard, with requests routed to the current owner. */
import type { Millis, NodeId } from '#harness';
import { start as kvNode, type CallOptions, type Clerk, type Operation, type Outcome } from '#lab4';
import { serversOf } from './balance.ts';
import { Configs } from './configs.ts';
import {
  shardOf,
  type ClientEnv,
  type CreateClerk,
  type Shard,
} from '../../../../../labs/lab5-sharding/types.ts';
import {
  withCalls,
  type RoutedArgs,
  type RoutedMethod,
  type RoutedReply,
} from '../../../../../labs/lab5-sharding/with-calls.ts';

/** Placeholder server IDs for the Lab 4 clerk. Each is an index into the owner's server list. */
const PLACES: readonly NodeId[] = ['0', '1', '2'];

/** How long to wait for a migrating shard before retrying. */
const PAUSE: Millis = 50;

class RoutedClerk implements Clerk {
  readonly #env: ClientEnv;
  readonly #configs: Configs;
  readonly #clerks = new Map<Shard, Clerk>();
  /** Whether the last reply, or its absence, suggests that our shard map is stale. */
  #isMapOld = true;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.#env = env;
    this.#configs = new Configs(env, directory);
  }

  /** The shard's Lab 4 clerk handles sequence numbers, retries and the deadline. */
  call(operation: Operation, options?: CallOptions): Promise<Outcome> {
    const shard = shardOf(operation.key);
    const clerk = this.#clerks.get(shard) ?? this.#createClerkOf(shard);
    this.#clerks.set(shard, clerk);
    return clerk.call(operation, options);
  }

  #createClerkOf(shard: Shard): Clerk {
    const env = withCalls(this.#env, (place, method, args, { timeout = 300 }) =>
      this.#route(shard, Number(place), method, args, timeout),
    );
    return kvNode.createClerk(env, PLACES);
  }

  /**
   * Sends a request to the shard's current owner, and returns undefined if the RPC times out.
   * Translates `wrong-group` to `not-leader`, which a Lab 4 clerk understands.
   */
  async #route(
    shard: Shard,
    place: number,
    method: RoutedMethod,
    args: RoutedArgs,
    timeout: Millis,
  ): Promise<RoutedReply | undefined> {
    const deadline = this.#env.now() + timeout;
    if (this.#isMapOld) await this.#readMap(deadline);
    const left = deadline - this.#env.now();
    if (left <= 0) return { status: 'not-leader' };

    const servers = serversOf(this.#configs.newest, shard);
    const server = servers?.[place % servers.length];
    const reply = server
      ? await this.#env.rpc.call(server, method, { ...args, shard }, { timeout: left })
      : ({ status: 'wrong-group' } as const);
    // Refresh after a timeout too, since a group that has left may have been shut down.
    this.#isMapOld = reply === undefined || reply.status === 'wrong-group';
    return reply?.status === 'wrong-group' ? { status: 'not-leader' } : reply;
  }

  /** Refreshes the shard map. If it is unchanged, waits briefly for the shard to migrate. */
  async #readMap(deadline: Millis): Promise<void> {
    // Try only once: if the directory is unavailable, the old map may still be correct.
    this.#isMapOld = false;
    const { num } = this.#configs.newest;
    const { num: newest } = await this.#configs.read(deadline);
    const left = Math.max(deadline - this.#env.now(), 0);
    if (newest === num) await this.#env.sleep(Math.min(PAUSE, left));
  }
}

export const createClerk: CreateClerk = (env, directory) => new RoutedClerk(env, directory);
