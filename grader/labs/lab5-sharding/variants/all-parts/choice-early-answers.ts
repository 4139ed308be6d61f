/**
 * Answers as early as is safe: a leader rejects requests on arrival, `change` doesn't wait for the
 * migrations, and `transact` doesn't outlast an expired session.
 */
import type { Millis, NodeId, Plain } from '#harness';
import type { Raft } from '#lab3';
import type { Clerk, ClientRequestArgs } from '#lab4';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import {
  decisionKey,
  shardOf,
  type Change,
  type Changed,
  type ClientEnv,
  type CreateGroup,
  type TransactionOperation,
  type TransactionOutcome,
} from '../../../../../labs/lab5-sharding/types.ts';
import { movesOf, nextConfig, type Move } from '../../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { ShardGroup } from '../../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import { formatId } from '../../../../../solutions/lab5-sharding/locks.ts';
import {
  TransactionalClerk,
  type TransactionGroup,
} from '../../../../../solutions/lab5-sharding/transactions.ts';

const RELEASE_WITHIN: Millis = 10_000;

/** B1: "You may check on arrival as well, but only on a leader that has applied an entry". */
export function withEarlyCheck<T extends typeof ShardGroup | typeof TransactionGroup>(
  Base: T,
  getRaft: () => Raft | undefined,
): T {
  /** The last term in which a command that this server submitted was applied. */
  let provenTerm: number | undefined;

  return class extends (Base as typeof ShardGroup) {
    protected override async submit<Reply>(command: Plain) {
      const term = getRaft()?.status().term;
      const submitted = await this.replica.submit(command);
      if (submitted.status !== 'applied') return submitted;
      provenTerm = term;
      return submitted.result as Reply;
    }

    protected override async onClientRequest(request: ClientRequestArgs) {
      const status = getRaft()?.status();
      const held = this.holdings[shardOf(request.operation.key)];
      if (status?.isLeader && status.term === provenTerm && (!held || held.isFrozen))
        return { status: 'wrong-group' } as const;
      return super.onClientRequest(request);
    }
  } as unknown as T;
}

const createGroup: CreateGroup = (env, group, _directory, createRaft) => {
  let raft: Raft | undefined;
  const CheckingGroup = withEarlyCheck(ShardGroup, () => raft);
  return new CheckingGroup(env, group, (...args) => (raft = createRaft(...args))).start();
};

/** The contract lets concurrent tasks "take turns" with one Lab 4 clerk. */
class QueuedConfigs extends Configs {
  #queue: Promise<unknown> = Promise.resolve();

  override hasMoved(num: number): Promise<boolean> {
    const turn = this.#queue.then(() => super.hasMoved(num));
    this.#queue = turn;
    return turn;
  }
}

/**
 * A3: "`change` may resolve as soon as the directory has a configuration with the change". C2: "In
 * this design, record that all shards are installed before you send the deletes."
 */
class EarlyController extends ShardController {
  override async change(change: Change): Promise<Changed> {
    await this.recovery;
    for (;;) {
      const config = await this.configs.read();
      await this.finish();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      if (!(await this.configs.create(next))) continue;
      this.recovery = this.finish();
      return { status: 'ok', num: next.num };
    }
  }

  protected override async finish(): Promise<void> {
    const { previous, newest } = this.configs;
    if (newest.num === this.finished) return;
    const moves = movesOf(previous, newest);
    const needsDelete = await Promise.all(moves.map((move) => this.#install(move)));
    await this.configs.noteMoved(newest.num);
    this.finished = newest.num;
    for (const [i, move] of moves.entries())
      if (needsDelete[i]) this.env.spawn('delete', () => this.#delete(move));
  }

  async #install({ shard, num, from, to }: Move): Promise<boolean> {
    const state = from && ((await this.ask(from, 'FreezeShard', { shard, num }))?.state ?? null);
    if (from && !state) return false;
    return !!(await this.ask(to, 'InstallShard', { shard, num, state })) && !!from;
  }

  /** Gives up in the end, because the old owner may have been shut down. */
  async #delete({ shard, num, from }: Move): Promise<void> {
    for (let round = 0; round < 20; round++, await this.env.sleep(50))
      for (const server of from ?? []) {
        const reply = await this.env.rpc.call(
          server,
          'DeleteShard',
          { shard, num },
          { timeout: 300 },
        );
        if (reply?.status === 'ok') return;
      }
  }
}

/** Exposes a Lab 4 clerk that nothing else uses. */
class Directory extends Configs {
  readonly clerk: Clerk = this.directory;
}

export class EarlyClerk extends TransactionalClerk {
  readonly #recorder: Clerk;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    super(env, directory);
    this.#recorder = new Directory(env, directory).clerk;
  }

  protected override async attempt(
    operations: readonly TransactionOperation[],
    deadline: Millis,
  ): Promise<TransactionOutcome | undefined> {
    const id = formatId({ clerk: this.name, number: ++this.number });
    const shards = this.orderShards(operations);
    const tellAll = async (commit: boolean, until: Millis): Promise<void> =>
      void (await Promise.all(shards.map((shard) => this.sendDecision(id, shard, commit, until))));
    const answers = await this.prepareAll(id, shards, operations, deadline);
    // D2 makes only a commit wait for the directory, so this abort isn't recorded.
    if (!answers) return void (await tellAll(false, deadline));
    const commit = this.areConditionsMet(operations, answers);
    const value = commit ? 'commit' : 'abort';
    const operation = { op: 'cas', key: decisionKey(id), expected: null, value } as const;
    const within = Math.max(0, deadline - this.env.now());
    const outcome = await this.#recorder.call(operation, { within });
    if (outcome.status === 'ok') {
      await tellAll(outcome.answer === null && commit, deadline);
      return outcome.answer === null ? { status: 'ok', answers } : undefined;
    }
    // D1: `transact` may return `unknown` "if a session has expired", but must release its locks.
    this.env.spawn('release the locks', async () => {
      const until = this.env.now() + RELEASE_WITHIN;
      const decision = await this.decide(id, false, until);
      if (decision) await tellAll(decision.commit, until);
    });
    return { status: 'unknown' };
  }
}

export const start = startWith({
  ...parts,
  createGroup,
  createController: (env, directory) =>
    new EarlyController(env, new QueuedConfigs(env, directory)).start(),
  createTransactionClerk: (env, directory) => new EarlyClerk(env, directory),
});
