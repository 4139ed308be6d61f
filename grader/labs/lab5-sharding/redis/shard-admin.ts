/** Reads and changes the shard map of a real cluster. */
import { isFields, type Millis, type NodeId } from '#harness';
import { DEADLINE } from '../../../../labs/lab4-kv/types.ts';
import {
  FIRST_CONFIG,
  type Change,
  type Config,
  type GroupId,
} from '../../../../labs/lab5-sharding/types.ts';
import type { ClusterApi } from '../../../kit/cluster-lab.ts';
import type { NodeRoles } from '../../../kit/lab-kit.ts';
import { resolveOnAbort } from '../../../util/resolve-on-abort.ts';
import { KeyedQueue } from '../../lab4-kv/redis/keyed-queue.ts';
import { RedisError } from '../../lab4-kv/redis/protocol.ts';
import { startTimeLimit } from '../../lab4-kv/redis/time-limit.ts';
import { CONTROLLER, DIRECTORY, GROUPS } from '../story/cluster-nodes.ts';
import { parseConfig } from '../story/map-tracker.ts';
import type { MapReport } from './admin-boot.ts';

const READ_EVERY: Millis = 500;
/** The interval between reads while a change waits for its map. */
const RETRY_EVERY: Millis = 50;

/** Formats a map, such as "Map 4: g1 has shards 0 3 6, g2 has shards 1 2 4 5 7." */
export function describeMap({ num, shards, groups }: Config): string {
  const owners = Object.keys(groups).toSorted();
  const lists = owners.map((group, place) => {
    const owned = shards.flatMap((owner, shard) => (owner === group ? shard : []));
    if (owned.length === 0) return `${group} has none`;
    const noun = owned.length === 1 ? 'shard ' : 'shards ';
    return `${group} has ${place === 0 ? noun : ''}${owned.join(' ')}`;
  });
  return num === 0 ? 'The directory shows no map yet.' : `Map ${num}: ${lists.join(', ')}.`;
}

export const listSpares = ({ groups }: Config): GroupId[] =>
  GROUPS.filter((group) => !Object.hasOwn(groups, group));

export class ShardAdmin {
  /** The newest configuration that any directory server has shown. */
  map: Config = FIRST_CONFIG;
  /** Whether a directory server has shown all the maps of earlier runs, if there are any. */
  hasCaughtUp = false;
  readonly #user: ClusterApi;
  readonly #roles: NodeRoles;
  /** Calls to a controller must not overlap. */
  readonly #turns = new KeyedQueue<NodeId>();
  #isChanging = false;

  constructor(user: ClusterApi, roles: NodeRoles) {
    this.#user = user;
    this.#roles = roles;
  }

  /** Keeps the map on the screen. Asks every directory server, since any may be stale or down. */
  async watchMap(): Promise<void> {
    this.#showMap();
    const watch = async (server: NodeId): Promise<void> => {
      for (;;) {
        await this.#readMap(server);
        await this.#user.sleep(READ_EVERY);
      }
    };
    await Promise.all(DIRECTORY.map(watch));
  }

  async #readMap(server: NodeId): Promise<void> {
    const report = await this.#user.invoke(server, 'readMap', this.map.num);
    const { text = null, hasCaughtUp = false } = (report ?? {}) as Partial<MapReport>;
    this.hasCaughtUp ||= hasCaughtUp;
    const config = parseConfig(text);
    if (!config || config.num <= this.map.num) return;
    this.map = config;
    this.#showMap();
  }

  #showMap(): void {
    const spares = this.map.num === 0 ? [] : listSpares(this.map);
    const spare = spares.length > 0 ? ` Spare: ${spares.join(', ')}.` : '';
    this.#user.pin('map', describeMap(this.map) + spare + (this.#isChanging ? ' Changing...' : ''));
  }

  /** Returns the change that adds these groups. */
  planJoin(groups: readonly GroupId[]): Change {
    const listServers = (group: GroupId): NodeId[] =>
      [...this.#roles].flatMap(([id, role]) =>
        isFields(role) && role['group'] === group ? id : [],
      );
    return { join: Object.fromEntries(groups.map((group) => [group, listServers(group)])) };
  }

  /**
   * Makes a change once the earlier ones have ended, and returns the resulting map.
   * @param choose picks the change when its turn has come
   * @param limit defaults to the deadline of a clerk's call
   * @throws RedisError if the change isn't confirmed in time
   */
  async change(
    choose: (map: Config) => Change,
    { ms, signal } = startTimeLimit(DEADLINE * this.#user.slower),
  ): Promise<Config> {
    let hasBegun = false;
    const changed = this.#turns.run(CONTROLLER, async () => {
      if (signal.aborted) return undefined;
      hasBegun = true;
      return this.#callController(choose(this.map));
    });
    const map = await Promise.race([changed, resolveOnAbort(signal, undefined)]);
    if (map) return map;
    throw new RedisError(
      hasBegun
        ? `TRYAGAIN the change is still unfinished after ${ms / 1000} s; ${CONTROLLER} keeps trying`
        : `TRYAGAIN the change's turn did not come within ${ms / 1000} s, so it was not made`,
    );
  }

  async #callController(change: Change): Promise<Config> {
    if (!this.#user.isRunning(CONTROLLER))
      throw new RedisError(`CLUSTERDOWN ${CONTROLLER} is down, so the change was not made`);
    this.#setChanging(true);
    const changed = await this.#user.invoke(CONTROLLER, 'change', change);
    this.#setChanging(false);
    if (changed === undefined)
      throw new RedisError(
        `CLUSTERDOWN ${CONTROLLER} went down; the change may or may not have been made`,
      );
    const num = Number(isFields(changed) && changed['num']);
    const until = performance.now() + DEADLINE * this.#user.slower;
    while (this.map.num < num) {
      if (performance.now() > until)
        throw new RedisError(`TRYAGAIN no directory server has shown map ${num}`);
      for (const server of DIRECTORY) void this.#readMap(server);
      await this.#user.sleep(RETRY_EVERY);
    }
    return this.map;
  }

  #setChanging(isChanging: boolean): void {
    this.#isChanging = isChanging;
    this.#showMap();
  }
}
