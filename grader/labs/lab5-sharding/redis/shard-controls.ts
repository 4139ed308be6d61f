/** The Redis commands and the keys that change the shard map. */
import {
  shardOf,
  SHARDS,
  type Change,
  type Config,
  type GroupId,
  type Shard,
} from '../../../../labs/lab5-sharding/types.ts';
import { readKey, type CommandTable } from '../../lab4-kv/redis/commands.ts';
import { RedisError, type Command, type Reply } from '../../lab4-kv/redis/protocol.ts';
import type { TimeLimit } from '../../lab4-kv/redis/time-limit.ts';
import { GROUPS } from '../story/cluster-nodes.ts';
import { describeMap, listSpares, type ShardAdmin } from './shard-admin.ts';

function readGroup(name = ''): GroupId {
  if (GROUPS.includes(name.toLowerCase())) return name.toLowerCase();
  throw new RedisError(
    `ERR there is no group '${name.slice(0, 40)}'. Groups: ${GROUPS.join(', ')}`,
  );
}

/** Reads a shard's number, or a key that is in the shard. */
function readShard(text = ''): Shard {
  if (!/^-?\d+$/.test(text)) return shardOf(readKey(text));
  if (Number(text) >= 0 && Number(text) < SHARDS) return Number(text);
  throw new RedisError(`ERR the shards are numbered 0 to ${SHARDS - 1}`);
}

export function createShardCommands(admin: ShardAdmin): CommandTable {
  const join = async ([name]: Command, limit: TimeLimit): Promise<Reply> => {
    const change = admin.planJoin([readGroup(name)]);
    return { status: describeMap(await admin.change(() => change, limit)) };
  };
  const leave = async ([name]: Command, limit: TimeLimit): Promise<Reply> => {
    const group = readGroup(name);
    const map = await admin.change(() => ({ leave: [group] }), limit);
    if (Object.keys(map.groups).join() === group)
      throw new RedisError(`ERR ${group} is the last group, so it can't leave`);
    return { status: describeMap(map) };
  };
  const move = async ([shard, name]: Command, limit: TimeLimit): Promise<Reply> => {
    const change = { move: readShard(shard), to: readGroup(name) };
    const map = await admin.change(() => change, limit);
    if (listSpares(map).includes(change.to))
      throw new RedisError(`ERR ${change.to} is not in the map. First: JOIN ${change.to}`);
    return { status: describeMap(map) };
  };
  const describe = ([key]: Command): Reply => {
    if (key === undefined) return { status: describeMap(admin.map) };
    const shard = shardOf(readKey(key));
    const owner = admin.map.shards[shard] ?? 'no group';
    return { status: `${key} is in shard ${shard}, which belongs to ${owner}.` };
  };
  return new Map([
    ['SHARDS', { usage: '[key]', answer: describe }],
    ['JOIN', { usage: 'group', answer: join }],
    ['LEAVE', { usage: 'group', answer: leave }],
    ['MOVE', { usage: 'shard|key group', answer: move }],
  ]);
}

export const SHARD_KEYS = 'j join a spare group   l make a group leave   m move a shard';

type Choice = { readonly change: Change; readonly command: string };

/** Picks the change for one of `SHARD_KEYS`. @throws RedisError if there is none */
function chooseChange(key: string, map: Config, admin: ShardAdmin): Choice {
  if (key === 'j') {
    const [spare] = listSpares(map);
    if (!spare) throw new RedisError('ERR all groups have joined');
    return { change: admin.planJoin([spare]), command: `JOIN ${spare}` };
  }
  const joined = Object.keys(map.groups).toSorted();
  const [first = ''] = joined;
  if (joined.length < 2) throw new RedisError('ERR this needs two groups. Press j to add one');
  if (key === 'l') return { change: { leave: [first] }, command: `LEAVE ${first}` };
  const shard = map.num % SHARDS;
  const to = joined[joined.indexOf(map.shards[shard] ?? '') + 1] ?? first;
  return { change: { move: shard, to }, command: `MOVE ${shard} ${to}` };
}

/** Handles a key press, and reports it as the equivalent command. */
export async function pressShardKey(key: string, admin: ShardAdmin): Promise<string | undefined> {
  if (!['j', 'l', 'm'].includes(key)) return undefined;
  let name = `Key ${key}`;
  try {
    await admin.change((map) => {
      const { change, command } = chooseChange(key, map, admin);
      name = command;
      return change;
    });
    return `${name}: done.`;
  } catch (error) {
    if (error instanceof RedisError) return `${name}: ${error.message}.`;
    throw error;
  }
}
