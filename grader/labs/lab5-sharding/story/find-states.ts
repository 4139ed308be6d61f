/**
 * Selects the node state to show in a failure report. For most rules, this is the same state as in
 * Lab 4, plus the last migration step of the shard involved. Part A's rules and `CLERK_RULES` show
 * no state. This file also defines `lowerLayer`, which matches Raft and routine directory events.
 */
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
import { parseStep, parseStepReply } from './wire.ts';

/** Violations of these rules don't depend on which group has the shard. */
const CLERK_RULES = /(ends-by-deadline|honest-outcome|returns-own-answer|asks-seldom)$/;

/**
 * Finds the shard involved in a violation. Uses the latest cited request with a `shard` argument,
 * and falls back to the shard of the requested key.
 */
function findShard(run: FailedRun): Shard | undefined {
  for (const { event, request = event } of run.proving) {
    const args = 'message' in request && isFields(request.message) && request.message['args'];
    if (isFields(args) && typeof args['shard'] === 'number') return args['shard'];
  }
  const key = findRequestInQuestion(run)?.operation.key;
  return key === undefined ? undefined : shardOf(key);
}

/** Infers a shard's state from migration replies, since we can't parse the student's log. */
const createShardState = (shard: Shard, needsMove: boolean): InvolvedState => ({
  caption: `its last ok for shard ${shard}`,
  describeChange({ event, request }) {
    if (event.type !== 'send' || parseStepReply(event.message)?.reply.status !== 'ok')
      return undefined;
    const step = request && parseStep(request.message);
    // A shard's initial, empty install is irrelevant to a transaction.
    if (needsMove && step?.args.state === null) return undefined;
    if (step?.args.shard !== shard) return undefined;
    return `replies ok to ${step.method} for configuration ${step.args.num}`;
  },
});

export const findStates: FindStates = (run) => {
  const { id, lab, from } = run.rule;
  if (lab !== undefined) return findKvStates(run);
  // The rules of part A are about configurations, which never change.
  if (from.startsWith('A') || CLERK_RULES.test(id)) return [];
  // The directory's state matters only for transactions, which store their decisions there.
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

/**
 * Whether an event is routine directory activity, such as polling for a key that doesn't exist yet.
 * Write requests and replies that contain a value don't count as routine.
 */
function isDirectoryRoutine({ event, request }: LinkedEvent): boolean {
  if (event.type !== 'send' && event.type !== 'deliver')
    return (event.type === 'probe' || 'cells' in event) && isDirectory(event.node);
  if (!isAtDirectory(event)) return false;
  const asked = parseClientRequest(request?.message ?? event.message)?.args.operation;
  const { reply } = parseClientReply(event.message) ?? {};
  const isEmpty = !reply || (reply.status === 'ok' && reply.answer === null);
  // `asked` may be missing, because a reply's request can predate the available events.
  return isEmpty && (!asked || asked.op === 'get');
}

export const lowerLayer: LowerLayer = {
  name: "Raft's messages, the saves of its log, and the routine of the directory",
  contains: (one) => raftLayer.contains(one) || isDirectoryRoutine(one),
};
