/** Part D: helpers for running and observing transactions. */
import {
  hasWritten,
  type DatagramFilter,
  type Millis,
  type NodeId,
  type Plain,
  type RpcMessage,
} from '#harness';
import { parseClientReply, parseClientRequest } from '#kit/lab4';
import type { Key, Operation, Value } from '#lab4';
import {
  decisionKey,
  type TransactionOperation,
  type TransactionOutcome,
} from '../../../../labs/lab5-sharding/types.ts';
import { waitForAnswer } from './change-maps.ts';
import type { ShardStory, TransactOptions } from './shard-story.ts';

/** Reads several keys atomically. */
export const readKeys = (
  story: ShardStory,
  client: NodeId,
  keys: readonly Key[],
  options?: TransactOptions,
): Promise<TransactionOutcome> =>
  story.transact(
    client,
    keys.map((key) => ({ op: 'get', key })),
    options,
  );

/** Atomically writes a fresh value to each key, if they all hold their expected values. */
export function replaceKeys(
  story: ShardStory,
  client: NodeId,
  keys: readonly Key[],
  expected: readonly Value[],
  options?: TransactOptions,
): Promise<TransactionOutcome> {
  const operations = keys.map((key, i): TransactionOperation => {
    const value = story.nextValue();
    return { op: 'cas', key, expected: expected[i] ?? null, value };
  });
  return story.transact(client, operations, options);
}

/** Runs two transactions: the first reads the keys, and the second replaces their values. */
export async function transfer(
  story: ShardStory,
  client: NodeId,
  keys: readonly Key[],
  options?: TransactOptions,
): Promise<void> {
  const read = await readKeys(story, client, keys, options);
  if (read.status === 'ok') await replaceKeys(story, client, keys, read.answers, options);
}

/**
 * Runs two conflicting transactions concurrently: c1 writes key `a` and reads `b`, while c2 writes
 * `b` and reads `a`. If `both` is true, each client writes both keys.
 */
export async function crossTransactions(story: ShardStory, both: boolean): Promise<void> {
  const change = async (client: NodeId, key: Key, other: Key): Promise<void> => {
    if (both) return transfer(story, client, [key, other]);
    const read = await readKeys(story, client, [key, other]);
    if (read.status !== 'ok') return;
    const [expected = null] = read.answers;
    const write = { op: 'cas', key, expected, value: story.nextValue() } as const;
    await story.transact(client, [write, { op: 'get', key: other }]);
  };
  await Promise.all([change('c1', 'a', 'b'), change('c2', 'b', 'a')]);
}

type TransactionTraffic = {
  readonly keys: readonly Key[];
  /** The mean delay between a clerk's read-then-write rounds. */
  readonly gap: Millis;
  readonly until: Millis;
  /** The deadline for each call or transaction. */
  readonly within?: Millis;
  /** Defaults to all clients. */
  readonly clients?: readonly NodeId[];
  /** How many clerks each client uses concurrently. */
  readonly clerks?: number;
  /** Whether to write empty strings, at most once per key so that its values stay unique. */
  readonly writesEmpty?: boolean;
};

/**
 * Has each client repeatedly read random keys and replace their values, until `traffic.until`. Some
 * single-key calls are mixed in.
 */
export async function runTransactions(
  story: ShardStory,
  traffic: TransactionTraffic,
): Promise<void> {
  const { dice } = story;
  const { keys, gap, until, within, clients = story.clientIds, clerks = 1, writesEmpty } = traffic;
  const neverEmpty = new Set(writesEmpty ? keys : []);
  const drawValue = (key: Key): Value =>
    neverEmpty.has(key) && dice.chance(0.3) && neverEmpty.delete(key) ? '' : story.nextValue();
  const useSomeKeys = async (client: NodeId, options: TransactOptions): Promise<void> => {
    const some = dice.shuffled(keys).slice(0, dice.integer(2, keys.length));
    const read = await readKeys(story, client, some, options);
    if (read.status !== 'ok' || dice.chance(0.2)) return;
    // Always write the first key. Some others are only read, since reads must be isolated too.
    const operations = some.map((key, i): TransactionOperation =>
      i > 0 && dice.chance(0.3)
        ? { op: 'get', key }
        : { op: 'cas', key, expected: read.answers[i] ?? null, value: drawValue(key) },
    );
    await story.transact(client, operations, options);
  };
  const useOneKey = async (client: NodeId, options: TransactOptions): Promise<void> => {
    const key = dice.pick(keys);
    const read = await story.get(client, { key, ...options });
    if (read.status === 'ok' && dice.chance(0.5))
      await story.cas(client, read.answer, drawValue(key), { key, ...options });
  };
  const work = async (client: NodeId, clerk: number): Promise<void> => {
    const options = { clerk, ...(within !== undefined && { within }) };
    while (story.now() < until) {
      await story.sleep(dice.between(0, 2 * gap));
      const act = dice.chance(0.8) ? useSomeKeys : useOneKey;
      await waitForAnswer(story, client, () => act(client, options));
    }
  };
  await Promise.all(
    clients.flatMap((client) => Array.from({ length: clerks }, (_, clerk) => work(client, clerk))),
  );
}

/** Calls `look` whenever a transaction returns after successfully writing two or more keys. */
export function onWritten(story: ShardStory, look: (client: NodeId) => void): void {
  const called = new Map<number, readonly TransactionOperation[]>();
  story.on('invoke', ({ method, call, args }) => {
    if (method === 'transact') called.set(call, args[1] as readonly TransactionOperation[]);
  });
  story.on('return', ({ node, call, value }) => {
    const operations = called.get(call) ?? [];
    const outcome = value as TransactionOutcome;
    if (operations.filter(({ op }) => op === 'cas').length < 2 || outcome.status !== 'ok') return;
    if (hasWritten({ operations, answers: outcome.answers })) look(node);
  });
}

type ReplyMessage = Partial<RpcMessage> & { readonly reply?: { readonly status?: string } | null };

const isPrepareReply = (message: Plain, status: string): boolean => {
  const { kind, method, reply } = message as ReplyMessage;
  return kind === 'rpc-reply' && method === 'PrepareTransaction' && reply?.status === status;
};

/** Whether a message rejects a prepare because a different transaction holds a lock. */
export const isLockedReply = (message: Plain): boolean => isPrepareReply(message, 'locked');

/** Whether a message confirms that a prepare has locked its keys. */
export const isPreparedReply = (message: Plain): boolean => isPrepareReply(message, 'prepared');

/** Calls `look` whenever a server tells `client` that it has locked the requested keys. */
export function onPrepared(
  story: ShardStory,
  client: NodeId,
  look: (server: NodeId) => void,
): void {
  story.on('send', ({ node, to, message }) => {
    if (to === client && isPreparedReply(message)) look(node);
  });
}

/**
 * Reaches the witness `name` when a transaction runs into a rival's lock. A group may wait for the
 * lock instead of replying `locked`.
 */
export function witnessConflict(story: ShardStory, name: string): void {
  story.on('send', () => {
    if (!story.witnessed.has(name)) story.witness(name, story.locks.hasConflict);
  });
}

/** Matches a client's directory requests for transaction decisions, or the replies to them. */
export const matchDecisions = (client: NodeId, what: 'asked' | 'answered'): DatagramFilter =>
  matchCalls(client, what, ({ key }) => key.startsWith(decisionKey('')));

/** Matches the writes that a node sends, or the replies to them. */
export const matchWrites = (node: NodeId, what: 'asked' | 'answered'): DatagramFilter =>
  matchCalls(node, what, ({ op }) => op !== 'get');

function matchCalls(
  client: NodeId,
  what: 'asked' | 'answered',
  isWanted: (operation: Operation) => boolean,
): DatagramFilter {
  const calls = new Set<number>();
  return {
    where: (message, from, to) => {
      const request = parseClientRequest(message);
      const isMatch = !!request && from === client && isWanted(request.args.operation);
      if (isMatch) calls.add(request.call);
      if (what === 'asked') return isMatch;
      const reply = parseClientReply(message);
      return to === client && reply !== undefined && calls.has(reply.call);
    },
  };
}
