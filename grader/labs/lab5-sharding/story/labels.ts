/** Short descriptions of migration steps, changes and configurations, for timelines and reports. */
import {
  shorten,
  type NameMessage,
  type Plain,
  type RpcMessage,
  type TimelineLabels,
} from '#harness';
import {
  createKvMessageNamer,
  formatCommand as formatKvCommand,
  formatOperation,
  formatValue,
  kvLabels,
  parseClientReply,
  renameCommands,
} from '#kit/lab4';
import type { Operation, Value } from '#lab4';
import type { Change, Changed, Config } from '../../../../labs/lab5-sharding/types.ts';
import { guardLabels } from '../../../kit/guard-labels.ts';
import { isFields, type Fields } from '../../../kit/values.ts';
import { formatGroup, formatGroups, formatOwners } from '../rules/map/map-problems.ts';
import { parseConfig } from './map-tracker.ts';
import { parseStep, parseStepReply, type StepRequest } from './wire.ts';

/** Formats a step, such as `FreezeShard 3 for 7` for shard 3 and configuration 7. */
export const formatStep = ({ method, args }: Omit<StepRequest, 'call'>): string =>
  `${method} ${args.shard} for ${args.num}`;

/** Formats a change, such as `join g1, g2` or `move 0 to g2`. */
export function formatChange(change: Change): string {
  if ('join' in change) return `join ${formatGroups(Object.keys(change.join))}`;
  return 'leave' in change
    ? `leave ${formatGroups(change.leave)}`
    : `move ${change.move} to ${formatGroup(change.to)}`;
}

/** Formats a transaction, such as `get a, cas b nothing → v1`. */
export const formatTransaction = (operations: readonly Operation[]): string =>
  operations.map(formatOperation).join(', ');

const formatDecision = (commit: Plain | undefined): string =>
  commit === true ? 'commit' : 'abort';

/** Formats a prepare as `c1#2: get a, cas b nothing → v1`, or a decision as `c1#2: commit`. */
function formatTransactionArgs({ id = null, operations, commit }: Fields): string {
  const what = Array.isArray(operations)
    ? formatTransaction(operations as unknown as readonly Operation[])
    : formatDecision(commit);
  return `${shorten(id)}: ${what}`;
}

/** Describes a PrepareTransaction or DecideTransaction request or reply. */
function describeTransaction(message: Plain): string | undefined {
  const { kind, method, args, reply } = message as Partial<RpcMessage> & Fields;
  if (method !== 'PrepareTransaction' && method !== 'DecideTransaction') return undefined;
  if (kind === 'rpc' && isFields(args)) return `${method} ${formatTransactionArgs(args)}`;
  if (!isFields(reply)) return undefined;
  const { status = null, answers, by } = reply;
  if (Array.isArray(answers))
    return `${shorten(status)}, found ${formatTransactionAnswers(answers as readonly Value[])}`;
  return by === undefined ? shorten(status) : `${shorten(status)} by ${shorten(by)}`;
}

/** Formats a transaction's results, such as `v1, nothing`. */
export const formatTransactionAnswers = (answers: readonly Value[]): string =>
  answers.map(formatValue).join(', ');

/** Formats a value as `configuration 3: g1 g1 g2 …`, if it is a configuration. */
function formatConfig(text: Value | undefined): string | undefined {
  const config = parseConfig(text ?? null);
  return config && `configuration ${config.num}: ${formatOwners(config.shards)}`;
}

function describe(message: Plain): string {
  const step = parseStep(message);
  if (step) return formatStep(step);
  const said = parseStepReply(message);
  if (!said) {
    const { reply } = parseClientReply(message) ?? {};
    const found = reply?.status === 'ok' ? formatConfig(reply.answer) : undefined;
    if (found) return `found ${found}`;
    return describeTransaction(message) ?? kvLabels.describe?.(message) ?? '';
  }
  const { status, state } = said.reply;
  return state === undefined ? status : `${status}, ${state === null ? 'no state' : 'the state'}`;
}

/**
 * Describes a shard or transaction command, such as `freeze 0 for 7` or `prepare c1#2`. Recognizes
 * only the formats that the skeletons and the README use.
 */
function findShardCommand(command: Plain): string | undefined {
  if (!isFields(command)) return undefined;
  const { step, shard, num, register, transaction, id = null, commit } = command;
  if (typeof register === 'number') return `register a client of shard ${register}`;
  if (transaction === 'prepare') return `prepare ${shorten(id)}`;
  if (transaction === 'decide') return `${formatDecision(commit)} ${shorten(id)}`;
  return typeof step === 'string'
    ? `${step} ${shorten(shard ?? null)} for ${shorten(num ?? null)}`
    : Object.values(command).map(findShardCommand).find(Boolean);
}

/** Formats a command from a group's or the directory's log. */
export const formatCommand = (command: Plain): string =>
  findShardCommand(command) ?? formatKvCommand(command);

function describeProbe(name: string, data: Plain): string | undefined {
  if (name !== 'apply') return kvLabels.describeProbe?.(name, data);
  const { index, command } = data as { readonly index: number; readonly command: Plain };
  return `applies ${index}: ${formatCommand(command)}`;
}

/** Formats a call, such as `move 0 to g2` or `balanced g1 g1 g1 g1 g1 g1 g1 g1, for g1 g2`. */
function describeCall(name: string, args: readonly Plain[]): string {
  if (name === 'change') return formatChange(args[0] as Change);
  if (name === 'transact') return formatTransaction(args[1] as readonly Operation[]);
  if (name === 'nextConfig') return `${name}, ${formatChange(args[1] as Change)}`;
  if (name !== 'balanced') return kvLabels.describeCall?.(name, args) ?? name;
  const [owners, groups] = args as unknown as [Config['shards'], readonly string[]];
  return `${name} ${formatOwners(owners)}, for ${groups.map(formatGroup).join(' ')}`;
}

function describeOutcome(value: Plain): string {
  const { status = null, answers } = isFields(value) ? value : {};
  return Array.isArray(answers)
    ? `found ${formatTransactionAnswers(answers as readonly Value[])}`
    : shorten(status);
}

function describeAnswer(name: string, value: Plain): string {
  if (name === 'change') return `configuration ${(value as Changed | null)?.num}`;
  if (name === 'transact') return describeOutcome(value);
  // The student's function may return a value of any type.
  if (name === 'balanced' && Array.isArray(value))
    return value.map((one) => shorten(one)).join(' ');
  return kvLabels.describeAnswer?.(name, value) ?? shorten(value);
}

export const labels: TimelineLabels = guardLabels({
  ...kvLabels,
  describeSave: (before, cells) => {
    const named = renameCommands(cells, (command) => findShardCommand(command) ?? command);
    return kvLabels.describeSave?.(before, named) ?? '';
  },
  describeProbe,
  describe,
  describeCall,
  describeAnswer,
});

/**
 * Returns a function that labels messages. A migration request gets a label like
 * `FreezeShard 3 for 7`, and its reply gets the prefix `re`. Other messages are labeled as in
 * Lab 4.
 */
export function createMessageNamer(): NameMessage {
  const nameKvMessage = createKvMessageNamer();
  const steps = new Map<number, string>();
  return (message, from, to) => {
    const step = parseStep(message);
    if (step) steps.set(step.call, formatStep(step));
    const said = parseStepReply(message);
    const name = steps.get((step ?? said)?.call ?? -1);
    if (name === undefined) return nameKvMessage(message, from, to);
    return step ? name : `re ${name}`;
  };
}
