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

/** A shard that a configuration gives to another group. */
export type ShardMove = {
  readonly shard: Shard;
  readonly num: number;
  /** Null if nobody has had it before. */
  readonly from: GroupId | null;
  readonly to: GroupId;
};

/** The number in `config/7`. */
export function configNumber(key: string): number | undefined {
  const [, num] = /^config\/(\d+)$/.exec(key) ?? [];
  return num === undefined ? undefined : Number(num);
}

export const isOwners = (value: Plain | undefined): value is Config['shards'] =>
  Array.isArray(value) && value.every((owner) => owner === null || typeof owner === 'string');

const isNames = (value: Plain): boolean =>
  Array.isArray(value) && value.every((name) => typeof name === 'string');

/** Whether a value has the form of a configuration. Rules say whether it is the right one. */
export function isConfig(value: Plain): value is Config {
  const { num, shards, groups } = isFields(value) ? value : {};
  const hasGroups = isFields(groups) && Object.values(groups).every(isNames);
  return Number.isInteger(num) && isOwners(shards) && hasGroups;
}

/** A configuration as it is written in the directory; undefined if the text is none. */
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

/** A configuration that the log of the directory brings. */
export type ConfigWrite = {
  readonly num: number;
  readonly text: string;
  /** What stood there before. */
  readonly before: string | undefined;
  readonly at: Millis;
  readonly node: NodeId;
  /** The directory's event that shows the write. */
  readonly event: EventOf<'probe' | 'send' | 'deliver'>;
};

/** What a run shows of the map: which configurations stand, and how far their moves have come. */
export class MapTracker {
  /** By their numbers. */
  readonly configs: Config[] = [FIRST_CONFIG];
  /** Cached, because scenarios check for finished moves after every event. */
  readonly #moves: (readonly ShardMove[])[] = [];
  readonly #directory = new DirectoryStore();
  readonly #onWrite: (write: ConfigWrite) => void;
  readonly #requests = new Map<number, StepRequest>();
  /** When a server first answered a step with `ok`. */
  readonly #done = new Map<string, Millis>();

  constructor(onWrite: (write: ConfigWrite) => void = () => {}) {
    this.#onWrite = onWrite;
  }

  get newest(): Config {
    return this.configs.at(-1) ?? FIRST_CONFIG;
  }

  /** The moves of a configuration; none if it does not stand. */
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

  /** The first move of a shard that has to happen before its newest owner can have it. */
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

  /** When a server first said that a step is done. */
  doneAt(step: StepMethod, { shard, num }: Pick<ShardMove, 'shard' | 'num'>): Millis | undefined {
    return this.#done.get(`${step} ${shard} ${num}`);
  }

  isDone(step: StepMethod, move: Pick<ShardMove, 'shard' | 'num'>): boolean {
    return this.doneAt(step, move) !== undefined;
  }

  /** Whether the new owners of a configuration have installed their shards. */
  hasArrived(num = this.newest.num): boolean {
    return this.movesOf(num).every((move) => this.isDone('InstallShard', move));
  }

  /** Whether the old owners have deleted them, too. */
  isFinished(num: number): boolean {
    const isDeleted = (move: ShardMove): boolean =>
      move.from === null || this.isDone('DeleteShard', move);
    return this.hasArrived(num) && this.movesOf(num).every(isDeleted);
  }

  /** Whether a group is not in the map, and has deleted what it had: nobody needs it. */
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
