/** Parsers and filters for migration messages. */
import type { DatagramFilter, Plain, RpcMessage } from '#harness';
import type { MoveArgs, ShardState } from '../../../../labs/lab5-sharding/types.ts';
import { matchMessages, type MessageFilter } from '../../../kit/match-messages.ts';
import { isFields } from '../../../kit/values.ts';

/** The steps of a migration, in order. */
export const STEPS = ['FreezeShard', 'InstallShard', 'DeleteShard'] as const;
export type StepMethod = (typeof STEPS)[number];

export const isStep = (method: string): method is StepMethod =>
  (STEPS as readonly string[]).includes(method);

export type StepRequest = {
  readonly method: StepMethod;
  readonly call: number;
  readonly args: MoveArgs & { readonly state?: ShardState | null };
};
export type StepReply = {
  readonly method: StepMethod;
  readonly call: number;
  readonly delivery: number;
  readonly reply: { readonly status: string; readonly state?: ShardState | null };
};

/** Parses a migration request. Only `shard` and `num` are validated. */
export function parseStep(message: Plain): StepRequest | undefined {
  const one = message as RpcMessage | null;
  if (one?.kind !== 'rpc' || !isStep(one.method) || !isFields(one.args)) return undefined;
  const { shard, num } = one.args;
  const isValid = typeof shard === 'number' && typeof num === 'number';
  return isValid ? (one as unknown as StepRequest) : undefined;
}

export function parseStepReply(message: Plain): StepReply | undefined {
  const one = message as RpcMessage | null;
  const isReply = one?.kind === 'rpc-reply' && isStep(one.method) && isFields(one.reply);
  return isReply ? (one as unknown as StepReply) : undefined;
}

/** Matches the requests for one migration step. `where` filters them by their arguments. */
export const matchSteps = (
  method: StepMethod,
  which: MessageFilter<MoveArgs> = {},
): DatagramFilter =>
  matchMessages({ kind: 'rpc', method }, (message) => parseStep(message)?.args, which);

/** Matches the `ok` replies to one migration step. */
export const matchConfirmations = (method: StepMethod): DatagramFilter => ({
  method,
  where: (message) => parseStepReply(message)?.reply.status === 'ok',
});
