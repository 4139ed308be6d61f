/**
 * Answers as early as is safe. A leader that is up to date rejects requests on arrival. `change`
 * resolves once the configuration is written, so the completion record precedes the deletes.
 */
import type { Plain } from '#harness';
import type { Raft } from '#lab3';
import type { ClientRequestArgs } from '#lab4';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import {
  shardOf,
  type Change,
  type Changed,
  type CreateGroup,
} from '../../../../../labs/lab5-sharding/types.ts';
import { movesOf, nextConfig, type Move } from '../../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { ShardGroup } from '../../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';

const createGroup: CreateGroup = (env, group, _directory, createRaft) => {
  let raft: Raft | undefined;
  /** The last term in which a command that this server submitted was applied. */
  let provenTerm: number | undefined;

  class CheckingGroup extends ShardGroup {
    protected override async submit<Reply>(command: Plain) {
      const term = raft?.status().term;
      const submitted = await this.replica.submit(command);
      if (submitted.status !== 'applied') return submitted;
      provenTerm = term;
      return submitted.result as Reply;
    }

    protected override async onClientRequest(request: ClientRequestArgs) {
      const status = raft?.status();
      const held = this.holdings[shardOf(request.operation.key)];
      if (status?.isLeader && status.term === provenTerm && (!held || held.isFrozen))
        return { status: 'wrong-group' } as const;
      return super.onClientRequest(request);
    }
  }

  return new CheckingGroup(env, group, (...args) => (raft = createRaft(...args))).start();
};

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

export const start = startWith({
  ...parts,
  createGroup,
  createController: (env, directory) =>
    new EarlyController(env, new Configs(env, directory)).start(),
});
