/** Builds traces of configurations, migration steps and calls for testing Lab 5's rules. */
import type { NodeId, Plain } from '#harness';
import type { Operation, Value } from '#lab4';
import {
  configKey,
  type Change,
  type Config,
  type GroupId,
} from '../../../../labs/lab5-sharding/types.ts';
import { HandWrittenKvRun, type OpenCall } from '../../lab4-kv/rules/hand-written-run.ts';
import type { ArrivedRequest } from '../../../tests/support/kit/hand-written-run.ts';
import type { NodeRole } from '../story/boot.ts';
import type { StepMethod } from '../story/wire.ts';
import { lab5Rules } from './index.ts';

export {
  append,
  cas,
  EXPIRED,
  get,
  ok,
  put,
  UNKNOWN,
} from '../../lab4-kv/rules/hand-written-run.ts';

const DIRECTORY: readonly NodeId[] = ['s1'];
export const OK = { status: 'ok' } as const;
export const WRONG_GROUP = { status: 'wrong-group' } as const;

/** Parses the owners of shards 0 to 7: '11122233' means g1, g1, g1, g2, and so on. */
export const toOwners = (text: string): readonly GroupId[] =>
  Array.from(text, (number) => `g${number}`);

/** A configuration of groups with one server each. */
export const createConfig = (
  num: number,
  owners: string,
  groups: readonly GroupId[] = ['g1', 'g2', 'g3'],
): Config => ({
  num,
  shards: toOwners(owners),
  groups: Object.fromEntries(groups.map((group) => [group, [group]])),
});

/** A directory s1, groups g1 to g3 of one server each, controllers k1 and k2, clients c1 and c2. */
export class HandWrittenShardRun extends HandWrittenKvRun {
  /** Set `transactions` to use Part D's clients. */
  constructor({ transactions = false } = {}) {
    super([], [], lab5Rules);
    this.#start('s1', { role: 'directory', servers: DIRECTORY });
    for (const group of ['g1', 'g2', 'g3'])
      this.#start(group, { role: 'server', group, servers: [group], directory: DIRECTORY });
    for (const id of ['k1', 'k2']) this.#start(id, { role: 'controller', directory: DIRECTORY });
    for (const id of ['c1', 'c2'])
      this.#start(id, { role: 'client', directory: DIRECTORY, clerks: 1, transactions });
  }

  #start(node: NodeId, role: NodeRole): void {
    this.start(node).probe(node, 'role', role as Plain);
  }

  // ---- The map ----

  /** Applies a directory log entry that writes this configuration. */
  write(config: Config, expected: string | null = null): this {
    const [key, value] = [configKey(config.num), JSON.stringify(config)];
    return this.apply({ operation: { op: 'cas', key, expected, value } }, DIRECTORY);
  }

  /** Writes configuration 1, which has three groups. */
  writeFirst(): this {
    return this.write(createConfig(1, '11122233'));
  }

  /** Writes configuration 1 and installs its shards. */
  installFirst(): this {
    this.writeFirst();
    for (const [shard, owner] of [...'11122233'].entries())
      this.takeStep(`g${owner}`, 'InstallShard', shard, 1);
    return this;
  }

  change(controller: NodeId, change: Change): OpenCall {
    return this.invoke(controller, 'change', change);
  }

  endChange(call: OpenCall, num: number): this {
    return this.emit({ type: 'return', ...call, value: { status: 'ok', num } });
  }

  // ---- Transactions ----

  /** Starts a transaction through a clerk. */
  transact(client: NodeId, ...operations: readonly Operation[]): OpenCall {
    return this.invoke(client, 'transact', 0, operations, {});
  }

  /** Makes a transaction return `ok` with these results. */
  answer(call: OpenCall, ...answers: readonly Value[]): this {
    return this.emit({ type: 'return', ...call, value: { status: 'ok', answers } });
  }

  // ---- Migration steps ----

  /** Sends and delivers a migration request. */
  sendStep(to: NodeId, method: StepMethod, shard: number, num: number, from = 'k1') {
    return method === 'InstallShard'
      ? this.sendInstall(to, shard, num, {}, from)
      : this.deliver(this.send(from, to, method, { shard, num }));
  }

  sendInstall(to: NodeId, shard: number, num: number, state: Plain, from = 'k1') {
    return this.deliver(this.send(from, to, 'InstallShard', { shard, num, state }));
  }

  /** Applies a log entry for a step, then sends and delivers the reply. */
  answerStep(step: ArrivedRequest, reply: object = OK): this {
    this.apply(step.method, [step.to]).deliver(this.reply(step, reply));
    return this;
  }

  /** Emits a complete step, from its request to its `ok` reply. */
  takeStep(to: NodeId, method: StepMethod, shard: number, num: number): this {
    const state = method === 'FreezeShard' && { state: {} };
    return this.answerStep(this.sendStep(to, method, shard, num), { ...OK, ...state });
  }

  /** Freezes, installs and deletes a shard. */
  moveShard(shard: number, num: number, from: NodeId, to: NodeId): this {
    this.takeStep(from, 'FreezeShard', shard, num).takeStep(to, 'InstallShard', shard, num);
    return this.takeStep(from, 'DeleteShard', shard, num);
  }
}
