/** Infers each group's shards from its replies, since programs store them however they like. */
import type { EventOf, Plain } from '#harness';
import { operationsIn, parseClientReply, parseClientRequest, valueAfter } from '#kit/lab4';
import type { ClientRequestArgs, Key, Value } from '../../../labs/lab4-kv/types.ts';
import {
  FIRST_CONFIG,
  shardOf,
  type Config,
  type GroupId,
  type Shard,
} from '../../../labs/lab5-sharding/types.ts';
import { configNumber, parseConfig } from './story/map-tracker.ts';
import { parseStep, parseStepReply, type StepReply, type StepRequest } from './story/wire.ts';

type Data = { readonly [key: Key]: Value };

/** A group's copy of a shard. A deleted shard keeps only its configuration number. */
export type Holding = {
  /** The configuration number of the last migration step that changed this copy. */
  readonly num: number;
  readonly stage: 'serving' | 'frozen' | 'deleted';
  readonly data: Data;
};
export type Holdings = { readonly [shard: Shard]: Holding };

export type Shards = {
  /** The configurations in the directory, indexed by number. */
  readonly configs: readonly Config[];
  readonly groups: { readonly [group: GroupId]: Holdings };
  /** Pending migration steps and client requests, by call ID. */
  readonly steps: { readonly [call: number]: StepRequest };
  readonly requests: { readonly [call: number]: ClientRequestArgs };
  /** Each session's last executed sequence number, used to ignore duplicates. */
  readonly executed: { readonly [session: string]: number };
};

export const NO_SHARDS: Shards = {
  configs: [FIRST_CONFIG],
  groups: {},
  steps: {},
  requests: {},
  executed: {},
};

/** Records any configurations written by a command in the directory's log. */
export function followDirectory(shards: Shards, command: Plain): Shards {
  let { configs } = shards;
  for (const operation of operationsIn(command)) {
    const num = configNumber(operation.key);
    if (num === undefined || operation.op === 'get') continue;
    const before = configs[num] ? JSON.stringify(configs[num]) : null;
    const text = valueAfter(before, operation);
    const config = text === before ? undefined : parseConfig(text);
    if (config) configs = Object.assign([...configs], { [num]: config });
  }
  return configs === shards.configs ? shards : { ...shards, configs };
}

/** Finds the values of `keys` in a migrating shard's state, at any depth. */
function findValues(state: Plain, keys: ReadonlySet<Key>): Data {
  if (typeof state !== 'object' || state === null) return {};
  const parts = Object.entries(state).map(([name, value]: [string, Plain]) =>
    typeof value === 'string' && keys.has(name) ? { [name]: value } : findValues(value, keys),
  );
  return Object.assign({}, ...parts) as Data;
}

/** Returns a shard's state after its group has replied `ok` to a migration step. */
function takeStep(
  held: Holding | undefined,
  { method, args: { num, ...args } }: StepRequest,
  { state }: StepReply['reply'],
  keys: ReadonlySet<Key>,
): Holding | undefined {
  if (method === 'InstallShard') {
    if (num <= (held?.num ?? 0)) return held;
    const installed = (args as { readonly state?: Plain }).state ?? null;
    return { num, stage: 'serving', data: findValues(installed, keys) };
  }
  if (!held || held.stage === 'deleted') return held;
  if (method === 'DeleteShard')
    return held.stage === 'frozen' && held.num === num ? { num, stage: 'deleted', data: {} } : held;
  return state === null ? held : { ...held, num, stage: 'frozen' };
}

function followStepReply(shards: Shards, group: GroupId | undefined, said: StepReply): Shards {
  const { [said.call]: step, ...steps } = shards.steps;
  if (!step) return shards;
  if (group === undefined || said.reply.status !== 'ok') return { ...shards, steps };
  const { shard } = step.args;
  const known = Object.values(shards.groups).flatMap((held) =>
    Object.keys(held[shard]?.data ?? {}),
  );
  const own = shards.groups[group] ?? {};
  const after = takeStep(own[shard], step, said.reply, new Set(known));
  if (!after) return { ...shards, steps };
  const groups = { ...shards.groups, [group]: { ...own, [shard]: after } };
  return { ...shards, steps, groups };
}

/** Records an executed operation. `answer` is the key's previous value. */
function followExecution(
  shards: Shards,
  group: GroupId,
  { operation, session }: ClientRequestArgs,
  answer: Value,
): Shards {
  const { clientId = '', sequenceNum = Infinity } = session ?? {};
  const shard = shardOf(operation.key);
  // Client IDs may be unique only within a shard.
  const id = `${shard}/${clientId}`;
  if (sequenceNum <= (shards.executed[id] ?? 0)) return shards;
  const executed = session ? { ...shards.executed, [id]: sequenceNum } : shards.executed;
  const own = shards.groups[group] ?? {};
  const { num = 0, stage, data = {} } = own[shard] ?? {};
  const held: Holding = {
    num,
    stage: stage === 'frozen' ? stage : 'serving',
    data: { ...data, [operation.key]: valueAfter(answer, operation) },
  };
  return { ...shards, executed, groups: { ...shards.groups, [group]: { ...own, [shard]: held } } };
}

/** @param group the sender's group, if it belongs to one */
export function followMessage(
  shards: Shards,
  group: GroupId | undefined,
  { message }: EventOf<'send'>,
): Shards {
  const step = parseStep(message);
  if (step) return { ...shards, steps: { ...shards.steps, [step.call]: step } };
  const request = parseClientRequest(message);
  if (request) return { ...shards, requests: { ...shards.requests, [request.call]: request.args } };
  const done = parseStepReply(message);
  if (done) return followStepReply(shards, group, done);
  const said = parseClientReply(message);
  // Most messages are irrelevant here, so return before copying the pending requests.
  if (!said || !(said.call in shards.requests)) return shards;
  const { [said.call]: asked, ...requests } = shards.requests;
  if (!asked) return shards;
  const { reply } = said;
  const answered = { ...shards, requests };
  return group !== undefined && reply.status === 'ok'
    ? followExecution(answered, group, asked, reply.answer)
    : answered;
}
