/** Tracks a group's latest configuration and the shards that it still has to fetch. */
import type { NodeId } from '#harness';
import {
  FIRST_CONFIG,
  type Config,
  type GroupId,
  type Shard,
} from '../../../../../labs/lab5-sharding/types.ts';

/** A shard that configuration `num` assigns to this group. */
export type Arrival = {
  readonly shard: Shard;
  readonly num: number;
  /** The previous owner, or null if the shard had none. */
  readonly from: {
    readonly servers: readonly NodeId[];
    /** The configuration that assigned the shard to the previous owner. */
    readonly since: number;
  } | null;
};

export type Agenda = {
  readonly config: Config;
  /** For each shard, the configuration that assigned it to its current owner. */
  readonly since: readonly number[];
  /** Unfinished migrations: the shard hasn't arrived, or the old owner hasn't deleted it. */
  readonly arrivals: readonly Arrival[];
};

export const FIRST_AGENDA: Agenda = {
  config: FIRST_CONFIG,
  since: FIRST_CONFIG.shards.map(() => 0),
  arrivals: [],
};

/** Configurations are read one after another, so that no move is missed. */
export function adopt(agenda: Agenda, group: GroupId, config: Config): Agenda {
  const { config: before, since, arrivals } = agenda;
  const { num, shards } = config;
  if (num !== before.num + 1) return agenda;
  const hasMoved = (shard: Shard): boolean => shards[shard] !== before.shards[shard];
  const arriving = [...shards.keys()].filter((shard) => hasMoved(shard) && shards[shard] === group);
  const findSource = (shard: Shard): Arrival['from'] => {
    const owner = before.shards[shard] ?? null;
    return owner === null
      ? null
      : { servers: before.groups[owner] ?? [], since: since[shard] ?? 0 };
  };
  return {
    config,
    since: since.map((old, shard) => (hasMoved(shard) ? num : old)),
    arrivals: [...arrivals, ...arriving.map((shard) => ({ shard, num, from: findSource(shard) }))],
  };
}

export const finish = (agenda: Agenda, { shard, num }: Pick<Arrival, 'shard' | 'num'>): Agenda => ({
  ...agenda,
  arrivals: agenda.arrivals.filter((one) => one.shard !== shard || one.num !== num),
});
