import type { Millis, NodeId } from '#harness';
import type {
  GroupEnv,
  MoveArgs,
  NotDone,
  ShardState,
} from '../../../../../labs/lab5-sharding/types.ts';
import type { Arrival } from './agenda.ts';
import { Directory } from './directory.ts';
import type { Command, GroupMachine } from './machine.ts';
import { REPLY_TIMEOUT, Servers } from './servers.ts';

/** The parts of the group server that the fetcher uses. */
type Server = {
  readonly machine: GroupMachine;
  readonly isLeader: boolean;
  submit<Reply>(command: Command): Promise<Reply | NotDone>;
};

const MAP_INTERVAL: Millis = 100;
const STEP_INTERVAL: Millis = 20;

/** On the leader, polls for new configurations and fetches the shards assigned to this group. */
export class Fetcher {
  readonly #env: GroupEnv;
  readonly #directory: Directory;
  readonly #server: Server;
  readonly #underWay = new Set<string>();

  constructor(env: GroupEnv, directory: readonly NodeId[], server: Server) {
    this.#env = env;
    this.#directory = new Directory(env, directory);
    this.#server = server;
  }

  start(): void {
    this.#env.spawn('reads the map', () => this.#readMap());
    this.#env.spawn('fetches shards', () => this.#fetchAll());
  }

  async #readMap(): Promise<void> {
    for (;;) {
      const { isLeader, machine } = this.#server;
      const config = isLeader ? await this.#directory.read(machine.config.num + 1) : null;
      if (config) await this.#server.submit({ type: 'adopt', config });
      else await this.#env.sleep(MAP_INTERVAL);
    }
  }

  /** Fetches shards concurrently, so that one unavailable owner doesn't block the rest. */
  async #fetchAll(): Promise<void> {
    for (;;) {
      const { isLeader, machine } = this.#server;
      for (const arrival of isLeader ? machine.arrivals : []) {
        const name = `fetches shard ${arrival.shard} for ${arrival.num}`;
        if (this.#underWay.has(name)) continue;
        this.#underWay.add(name);
        this.#env.spawn(name, async () => {
          await this.#fetch(arrival);
          this.#underWay.delete(name);
        });
      }
      await this.#env.sleep(STEP_INTERVAL);
    }
  }

  /** Always starts at the first step, since a previous leader may have stopped at any point. */
  async #fetch(arrival: Arrival): Promise<void> {
    const { shard, num, from } = arrival;
    const move: MoveArgs = { shard, num };
    if (!from) {
      if (await this.#install(move, null)) await this.#finish(move);
      return;
    }
    const owner = new Servers(from.servers);
    const { rpc } = this.#env;
    const request = { ...move, since: from.since };
    const frozen = await owner.ask((to, options) => rpc.call(to, 'FreezeShard', request, options));
    if (!frozen) return;
    if (frozen.state === null) {
      // The old owner has already deleted the shard at this group's request.
      if (this.#server.machine.hasArrived(arrival)) await this.#finish(move);
      return;
    }
    if (!(await this.#install(move, frozen.state))) return;
    const deleted = await owner.ask((to, options) => rpc.call(to, 'DeleteShard', move, options));
    if (deleted) await this.#finish(move);
  }

  /** Installs a shard by sending an ordinary RPC to this server. */
  async #install(move: MoveArgs, state: ShardState | null): Promise<boolean> {
    const { id, rpc } = this.#env;
    const args = { ...move, state };
    const reply = await rpc.call(id, 'InstallShard', args, { timeout: REPLY_TIMEOUT });
    return reply?.status === 'ok';
  }

  async #finish(move: MoveArgs): Promise<void> {
    await this.#server.submit({ type: 'finish', ...move });
  }
}
