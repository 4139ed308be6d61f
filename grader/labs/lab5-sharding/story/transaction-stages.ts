/** Part D: filters that stall a transaction at a chosen stage, in whatever order it uses shards. */
import type { DatagramFilter, Millis, NodeId, Plain, RpcMessage } from '#harness';
import type { TransactionOperation } from '../../../../labs/lab5-sharding/types.ts';
import { isFields } from '../../../kit/values.ts';
import type { ShardStory } from './shard-story.ts';
import { createOperations, type TransactionKind } from './transaction-kinds.ts';
import { matchDecisions, readKeys, transfer } from './transactions.ts';

/**
 * The messages that a transaction can be left waiting for: its prepares after the first shard, the
 * directory's `cas` or its reply, and its decisions to all shards or to all but the first.
 */
export type TransactionStage =
  | 'later prepares'
  | 'asked'
  | 'answered'
  | 'decisions'
  | 'later decisions';

function parseRequest(message: Plain): { method?: string; id?: Plain; shard?: Plain } {
  const rpc = message as RpcMessage;
  if (rpc.kind !== 'rpc' || !isFields(rpc.args)) return {};
  return { method: rpc.method, id: rpc.args['id'] ?? null, shard: rpc.args['shard'] ?? null };
}

/**
 * Matches the messages of one stage of the client's next transaction. It ignores the decisions of
 * earlier transactions, which a clerk may send after it has returned.
 */
export function matchStage(client: NodeId, stage: TransactionStage): DatagramFilter {
  if (stage === 'asked' || stage === 'answered') return matchDecisions(client, stage);
  const stalled = stage === 'later prepares' ? 'PrepareTransaction' : 'DecideTransaction';
  const ids = new Set<Plain | undefined>();
  let firstShard: Plain | undefined;
  return {
    from: client,
    where(message) {
      const { method, id, shard } = parseRequest(message);
      if (method === 'PrepareTransaction') ids.add(id);
      if (method !== stalled || !ids.has(id)) return false;
      firstShard ??= shard;
      return stage === 'decisions' || shard !== firstShard;
    },
  };
}

/** Long enough for a transaction to reach any stage. */
const SHORT_DEADLINE: Millis = 300;

/**
 * Runs a transaction that is stuck at `stage` until its deadline, and so may leave locks behind.
 * The final check doesn't read its keys.
 */
export async function abandonTransaction(
  story: ShardStory,
  client: NodeId,
  operations: readonly TransactionOperation[],
  stage: TransactionStage,
): Promise<void> {
  const lost = story.nemesis.drop(matchStage(client, stage));
  await story.transactUnnoted(client, operations, 0, SHORT_DEADLINE);
  lost.lift();
}

/**
 * Has c1 abandon a transaction on new keys in shards 0 and 1, and then go on to use other keys in
 * those shards. This is for steps D1 and D2, in which nobody has to clear the old locks.
 */
export async function abandonAndMoveOn(
  story: ShardStory,
  kind: TransactionKind,
  stage: TransactionStage,
): Promise<void> {
  const suffix = story.nextValue();
  const keys = [`a-${suffix}`, `b-${suffix}`];
  await abandonTransaction(story, 'c1', createOperations(story, kind, keys), stage);
  await transfer(story, 'c1', ['a', 'b']);
  await readKeys(story, 'c2', ['a', 'b']);
  // If these reads get an answer, they must not show half of the abandoned transaction.
  for (const key of [...keys, ...keys.slice(0, 1)])
    await story.callUnnoted('c2', { op: 'get', key }, 100);
}
