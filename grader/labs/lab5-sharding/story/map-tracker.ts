import type { EventOf, Millis, NodeId, Plain, TraceEvent } from '#harness';
import {
  FIRST_CONFIG,
  SHARDS,
  type Config,
  type GroupId,
  type Shard,
} from '../../../../labs/lab5-sharding/types.ts';
import { isFields } from '../../../kit/values.ts';
import { DirectoryStore } from './directory-store.ts';
import { parseStep, parseStepReply, type StepMethod, type StepRequest } from './wire.ts';

export const ALL_SHARDS: readonly Shard[] = Array.from({ length: SHARDS }, (_, shard) => shard);

/** The reassignment of a shard to a different group in configuration `num`. */
export type ShardMove = {
  readonly shard: Shard;
  readonly num: number;
  /** Null if the shard had no previous owner. */
  readonly from: GroupId | null;
  readonly to: GroupId;
};

/** Extracts the number from a key such as `config/7`. */
export function configNumber(key: string): number | undefined {
  const [, num] = /^config\/(\d+)$/.exec(key) ?? [];
  return num === undefined ? undefined : Number(num);
}

export const isOwners = (value: Plain | undefined): value is Config['shards'] =>
  Array.isArray(value) && value.every((owner) => owner === null || typeof owner === 'string');

const isStringArray = (value: Plain): boolean =>
  Array.isArray(value) && value.every((name) => typeof name === 'string');

/** Whether a value has the shape of a configuration. The rules check its contents. */
export function isConfig(value: Plain): value is Config {
  const { num, shards, groups } = isFields(value) ? value : {};
  const hasGroups = isFields(groups) && Object.values(groups).every(isStringArray);
  return Number.isInteger(num) && isOwners(shards) && hasGroups;
}

/** Parses a configuration stored in the directory. Returns undefined if it is invalid. */
export function parseConfig(text: string | null): Config | undefined {
  try {
    const config = JSON.parse(text ?? '') as Plain;
    return isConfig(config) ? config : undefined;
  } catch {
    return undefined;
  }
}

export const movesBetween = (before: Config, after: Config): readonly ShardMove[] =>
  after.shards.flatMap((to, shard) => {
    const from = before.shards[shard] ?? null;
    return to === null || to === from ? [] : [{ shard, num: after.num, from, to }];
  });

/** A write to a configuration's key in the directory. */
export type ConfigWrite = {
  readonly num: number;
  readonly text: string;
  /** The key's previous value. */
  readonly before: string | undefined;
  readonly at: Millis;
  readonly node: NodeId;
  /** The trace event from which we learned of the write. */
  readonly event: EventOf<'probe' | 'send' | 'deliver'>;
};

/** Tracks the configurations written during a run, and the progress of their migrations. */
export class MapTracker {
  /** Indexed by configuration number. */
  readonly configs: Config[] = [FIRST_CONFIG];
  /** Cached, because scenarios check for finished moves after every event. */
  readonly #moves: (readonly ShardMove[])[] = [];
  readonly #directory = new DirectoryStore();
  readonly #onWrite: (write: ConfigWrite) => void;
  readonly #requests = new Map<number, StepRequest>();
  /** The time of the first `ok` reply to each migration step. */
  readonly #done = new Map<string, Millis>();

  constructor(onWrite: (write: ConfigWrite) => void = () => {}) {
    this.#onWrite = onWrite;
  }

  get newest(): Config {
    return this.configs.at(-1) ?? FIRST_CONFIG;
  }

  /** Returns a configuration's moves, or none if it hasn't been written. */
  movesOf(num: number): readonly ShardMove[] {
    const [before, after] = [this.configs[num - 1], this.configs[num]];
    return before && after ? (this.#moves[num] ??= movesBetween(before, after)) : [];
  }

  /** The newest move of a shard, up to configuration `last`. */
  lastMoveOf(shard: Shard, last = this.newest.num): ShardMove | undefined {
    for (let num = last; num > 0; num--) {
      const move = this.movesOf(num).find((one) => one.shard === shard);
      if (move) return move;
    }
    return undefined;
  }

  /** Returns the earliest unfinished move that keeps a shard from reaching its newest owner. */
  findOpenMove(shard: Shard): ShardMove | undefined {
    let open: ShardMove | undefined;
    for (let { num } = this.newest; num > 0; num--) {
      const move = this.movesOf(num).find((one) => one.shard === shard);
      if (!move) continue;
      if (this.isDone('InstallShard', move)) break;
      open = move;
      if (this.isDone('FreezeShard', move)) break;
    }
    return open;
  }

  /** Returns the time of the first `ok` reply to a migration step, if there was one. */
  doneAt(step: StepMethod, { shard, num }: Pick<ShardMove, 'shard' | 'num'>): Millis | undefined {
    return this.#done.get(`${step} ${shard} ${num}`);
  }

  isDone(step: StepMethod, move: Pick<ShardMove, 'shard' | 'num'>): boolean {
    return this.doneAt(step, move) !== undefined;
  }

  /** Whether every shard that this configuration moves has been installed by its new owner. */
  hasArrived(num = this.newest.num): boolean {
    return this.movesOf(num).every((move) => this.isDone('InstallShard', move));
  }

  /** Like `hasArrived`, but the old owners must also have deleted their copies. */
  isFinished(num: number): boolean {
    const isDeleted = (move: ShardMove): boolean =>
      move.from === null || this.isDone('DeleteShard', move);
    return this.hasArrived(num) && this.movesOf(num).every(isDeleted);
  }

  /** Whether a group is no longer needed: it isn't in the map, and has deleted all its shards. */
  hasLeft(group: GroupId): boolean {
    const isFree = (move: ShardMove): boolean =>
      move.from !== group || this.isDone('DeleteShard', move);
    return (
      !Object.hasOwn(this.newest.groups, group) &&
      this.configs.every(({ num }) => this.movesOf(num).every(isFree))
    );
  }

  observe(event: TraceEvent): void {
    if (event.type !== 'probe' && event.type !== 'send' && event.type !== 'deliver') return;
    this.#observeDirectory(event);
    if (event.type === 'send') this.#observeSend(event);
  }

  #observeDirectory(event: EventOf<'probe' | 'send' | 'deliver'>): void {
    const { node, at } = event;
    for (const { key, value, before } of this.#directory.observe(event)) {
      const num = configNumber(key);
      if (num === undefined || value === null) continue;
      this.#onWrite({ num, text: value, before: before ?? undefined, at, node, event });
      const config = num === this.configs.length ? parseConfig(value) : undefined;
      if (config) this.configs.push({ ...config, num });
    }
  }

  #observeSend({ message, at }: EventOf<'send'>): void {
    const step = parseStep(message);
    if (step) return void this.#requests.set(step.call, step);
    const said = parseStepReply(message);
    const asked = said && this.#requests.get(said.call);
    if (!asked || said.reply.status !== 'ok' || this.isDone(asked.method, asked.args)) return;
    this.#done.set(`${asked.method} ${asked.args.shard} ${asked.args.num}`, at);
  }
}
