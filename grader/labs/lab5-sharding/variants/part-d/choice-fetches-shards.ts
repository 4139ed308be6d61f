/**
 * "The new owner's servers may fetch their shards themselves". The controller only writes
 * configurations. Each group's leader reads them in order, and fetches the group's new shards.
 * Also, a transaction returns before the groups have its decision.
 */
import type { Millis, Plain } from '#harness';
import type { Raft } from '#lab3';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import type {
  CreateGroup,
  GroupId,
  MoveArgs,
  Shard,
} from '../../../../../labs/lab5-sharding/types.ts';
import { movesOf, type Move } from '../../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import type { StepCommand } from '../../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import {
  TransactionalClerk,
  TransactionGroup,
} from '../../../../../solutions/lab5-sharding/transactions.ts';

const POLL_INTERVAL: Millis = 100;

/** C1: "A freeze must then also say which configuration gave the shard to the old owner". */
type FreezeArgs = MoveArgs & { readonly since?: number };

export class FetchingGroup extends TransactionGroup {
  protected override applyStep(command: StepCommand & FreezeArgs): Plain {
    const { shard, since = 0 } = command;
    const hasArrived = (this.holdings[shard]?.num ?? 0) >= since;
    return hasArrived ? super.applyStep(command) : { status: 'unknown' };
  }
}

/** Runs on each server of a group, and sends the requests that the controller usually sends. */
class Fetcher extends ShardController {
  /** For each shard, the configuration that gave it to its current owner. */
  readonly #since = new Map<Shard, number>();

  async followConfigs(id: GroupId, isLeader: () => boolean): Promise<void> {
    for (;;) {
      while (!isLeader() || !(await this.configs.readNext())) await this.env.sleep(POLL_INTERVAL);
      const { previous, newest } = this.configs;
      for (const move of movesOf(previous, newest)) {
        const since = this.#since.get(move.shard) ?? 0;
        this.#since.set(move.shard, move.num);
        if (newest.shards[move.shard] === id)
          this.env.spawn('fetch', () => this.#fetch(move, since));
      }
    }
  }

  /** A new leader starts over, because B5's delete needs an `ok` from the install. */
  async #fetch({ shard, num, from, to }: Move, since: number): Promise<void> {
    const args: FreezeArgs = { shard, num, since };
    const state = from && ((await this.ask(from, 'FreezeShard', args))?.state ?? null);
    if (from && !state) return;
    await this.ask(to, 'InstallShard', { shard, num, state });
    if (from) await this.ask(from, 'DeleteShard', { shard, num });
  }

  /** This design has no completion record, so a request is retried until it succeeds. */
  protected override async isOver(): Promise<boolean> {
    return false;
  }
}

export class WritingController extends ShardController {
  protected override async finish(): Promise<void> {}
}

/** Starts a server whose class depends on its own Raft, and the task that fetches its shards. */
export const createFetchingGroup =
  (getClass: (getRaft: () => Raft | undefined) => typeof TransactionGroup): CreateGroup =>
  (env, options, directory, createRaft) => {
    let raft: Raft | undefined;
    const Group = getClass(() => raft);
    const group = new Group(env, options, (...args) => (raft = createRaft(...args))).start();
    const fetcher = new Fetcher(env, new Configs(env, directory));
    const isLeader = (): boolean => raft?.status().isLeader === true;
    env.spawn('follow the map', () => fetcher.followConfigs(options.id, isLeader));
    return group;
  };

/** Returns as soon as its decision is recorded. The groups are notified later. */
export const withLateDecisions = (Base: typeof TransactionalClerk): typeof TransactionalClerk =>
  class extends Base {
    /**
     * A second clerk that notifies the groups in the background, one decision at a time. The main
     * clerk can't do this, because it may already be busy with its next call.
     */
    readonly #teller: TransactionalClerk;
    #telling: Promise<void> = Promise.resolve();

    constructor(...args: ConstructorParameters<typeof TransactionalClerk>) {
      const teller = new TransactionalClerk(...args);
      super(...args);
      this.#teller = teller;
    }

    protected override async sendDecision(
      ...asked: Parameters<TransactionalClerk['sendDecision']>
    ): Promise<void> {
      this.#telling = this.#telling.then(() => this.#teller['sendDecision'](...asked));
      this.env.spawn('tell', () => this.#telling);
    }
  };

const createGroup = createFetchingGroup(() => FetchingGroup);
const LateTellingClerk = withLateDecisions(TransactionalClerk);

export const start = startWith({
  ...parts,
  createGroup,
  createTransactionGroup: createGroup,
  createTransactionClerk: (env, directory) => new LateTellingClerk(env, directory),
  createController: (env, directory) => new WritingController(env, new Configs(env, directory)),
});
