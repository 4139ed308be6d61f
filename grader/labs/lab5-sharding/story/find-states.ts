/** The state in question is where a shard is; after that, what it is in Lab 4. */
import type { NodeId, TraceEvent } from '#harness';
import {
  findKvStates,
  findRequestInQuestion,
  parseClientReply,
  parseClientRequest,
  raftLayer,
} from '#kit/lab4';
import { shardOf, type Shard } from '../../../../labs/lab5-sharding/types.ts';
import type {
  FailedRun,
  FindStates,
  LinkedEvent,
  LowerLayer,
  InvolvedState,
} from '../../../kit/state-changes.ts';
import { isFields } from '../../../kit/values.ts';
import { formatStep } from './labels.ts';
import { parseStep, parseStepReply } from './wire.ts';

/** A clerk breaks these wherever the shard is. */
const CLERK_RULES = /(ends-by-deadline|honest-outcome|returns-own-answer|asks-seldom)$/;

/** The shard of the latest request in the proof that has one, or else the shard of its key. */
function findShard(run: FailedRun): Shard | undefined {
  for (const { event, request = event } of run.proving) {
    const args = 'message' in request && isFields(request.message) && request.message['args'];
    if (isFields(args) && typeof args['shard'] === 'number') return args['shard'];
  }
  const key = findRequestInQuestion(run)?.operation.key;
  return key === undefined ? undefined : shardOf(key);
}

/** The commands in a log are the student's. The reply to a step shows that a group has taken it. */
const createShardState = (shard: Shard, needsMove: boolean): InvolvedState => ({
  caption: `its last ok for shard ${shard}`,
  describeChange({ event, request }) {
    if (event.type !== 'send' || parseStepReply(event.message)?.reply.status !== 'ok')
      return undefined;
    const step = request && parseStep(request.message);
    // That a shard once began empty explains nothing about a transaction.
    if (needsMove && step?.args.state === null) return undefined;
    return step?.args.shard === shard ? `replies ok to ${formatStep(step)}` : undefined;
  },
});

export const findStates: FindStates = (run) => {
  const { id, lab, from } = run.rule;
  if (lab !== undefined) return findKvStates(run);
  // The rules of part A are about configurations, which never change.
  if (from.startsWith('A') || CLERK_RULES.test(id)) return [];
  // Only a transaction keeps something of its own in the directory.
  const isTransaction = from.startsWith('D');
  const ofGroups = { ...run, proving: run.proving.filter(({ event }) => !isAtDirectory(event)) };
  const shard = findShard(ofGroups);
  const ofShard = shard === undefined ? [] : [createShardState(shard, isTransaction)];
  return [...ofShard, ...findKvStates(isTransaction ? run : ofGroups)];
};

const isDirectory = (node: NodeId): boolean => /^s\d+$/.test(node);

const isAtDirectory = (event: TraceEvent): boolean =>
  ('node' in event && isDirectory(event.node)) ||
  ('from' in event && isDirectory(event.from)) ||
  ('to' in event && isDirectory(event.to));

/** Writes to the directory stay, and so does each read that finds something. */
function isDirectoryRoutine({ event, request }: LinkedEvent): boolean {
  if (event.type !== 'send' && event.type !== 'deliver')
    return (event.type === 'probe' || 'cells' in event) && isDirectory(event.node);
  if (!isAtDirectory(event)) return false;
  const asked = parseClientRequest(request?.message ?? event.message)?.args.operation;
  const { reply } = parseClientReply(event.message) ?? {};
  const isEmpty = !reply || (reply.status === 'ok' && reply.answer === null);
  // The request of a reply may be older than the events at hand.
  return isEmpty && (!asked || asked.op === 'get');
}

export const lowerLayer: LowerLayer = {
  name: "Raft's messages, the saves of its log, and the routine of the directory",
  contains: (one) => raftLayer.contains(one) || isDirectoryRoutine(one),
};
