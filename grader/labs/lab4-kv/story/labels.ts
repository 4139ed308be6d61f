/** Short descriptions of operations, requests and replies, for timelines and reports. */
import {
  defaultMessageName,
  shorten,
  type Cells,
  type NameMessage,
  type Plain,
  type TimelineLabels,
} from '#harness';
import type { LogCell } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  Key,
  Operation,
  Outcome,
  Session,
  Value,
} from '../../../../labs/lab4-kv/types.ts';
import { createRaftMessageNamer, raftLabels } from '#kit/lab3';
import { guardLabels } from '../../../kit/guard-labels.ts';
import { isFields } from '../../../kit/values.ts';
import { operationsIn, parseClientReply, parseClientRequest } from './wire.ts';

/** Formats an operation, such as `put x v1` or `cas x nothing → v1`. */
export function formatOperation(operation: Operation): string {
  const { op, key } = operation;
  if (operation.op === 'get') return `${op} ${formatKey(key)}`;
  const before = operation.op === 'cas' ? `${formatValue(operation.expected)} → ` : '';
  return `${op} ${formatKey(key)} ${before}${formatValue(operation.value)}`;
}

/** Matches padding: a run of eight or more identical characters. */
const LONG_RUN = /(.)\1{7,}(?=.)/g;

/**
 * Formats a value, such as `v1` or `v1.v2`. Drops the final dot, which would look like the end of a
 * sentence. For a long value, shows only the end, which has the latest appends.
 */
export function formatValue(value: Value): string {
  if (value === null) return 'nothing';
  // A buggy program may return a value of any type.
  if (typeof value !== 'string') return shorten(value);
  if (value === '') return "''";
  const short = value.replace(LONG_RUN, '…');
  const text = short.length > 40 ? `…${short.slice(-30).replace(/^…/, '')}` : short;
  return quoteIfHidden(text.replace(/\b\.$/, ''));
}

/** Without quotes, these strings would be mistaken for special values. */
const MISLEADING = /^(NaN|undefined|null|nothing|false|true)$/;

/** Quotes a string if it looks like a special value or has whitespace that would be invisible. */
const quoteIfHidden = (text: string): string =>
  /[\t\n\r]|^ | $/.test(text) || MISLEADING.test(text) ? JSON.stringify(text) : text;

export const formatKey = (key: Key): string =>
  typeof key === 'string' && MISLEADING.test(key)
    ? JSON.stringify(key)
    : shorten(typeof key === 'string' ? key.replace(LONG_RUN, '…') : key);

const formatSession = (session: Session | undefined): string =>
  session ? ` [${shorten(session.clientId)} #${session.sequenceNum}]` : '';

export const formatReply = (reply: ClientRequestReply | Outcome): string =>
  reply.status === 'ok' ? `found ${formatValue(reply.answer)}` : String(reply.status);

function describe(message: Plain): string {
  const request = parseClientRequest(message);
  if (request) return formatOperation(request.args.operation) + formatSession(request.args.session);
  const reply = parseClientReply(message);
  return reply ? formatReply(reply.reply) : (raftLabels.describe?.(message) ?? '');
}

/** The statuses that report success. `prepared` is for Lab 5, which shares these labels. */
const SUCCESSES = ['ok', 'prepared'];

function describeRefusal(message: Plain): string | undefined {
  const reply = isFields(message) ? message['reply'] : undefined;
  const status = isFields(reply) ? reply['status'] : undefined;
  if (typeof status !== 'string') return raftLabels.describeRefusal?.(message);
  return SUCCESSES.includes(status) ? undefined : status;
}

/** Formats a call, such as `put x v1, clerk 1` or `ask n2: get x`. */
function describeCall(name: string, args: readonly Plain[]): string {
  if (name === 'call') {
    const [clerk, operation] = args as unknown as [number, Operation];
    return formatOperation(operation) + (clerk === 0 ? '' : `, clerk ${clerk}`);
  }
  if (name === 'ask')
    return `ask ${shorten(args[0] ?? null)}: ${formatOperation(args[1] as Operation)}`;
  if (name === 'execute') return formatOperation(args[0] as Operation);
  if (name === 'answerRequest') {
    const { operation, session } = args[0] as ClientRequestArgs;
    return `${name} ${formatOperation(operation)}${formatSession(session)}`;
  }
  return [name, ...args.map((arg) => shorten(arg))].join(' ');
}

function describeAnswer(name: string, value: Plain): string {
  if (name === 'peek' || name === 'execute') return formatValue(value as Value);
  if (name !== 'call' && name !== 'ask') return shorten(value);
  return value === null ? 'no reply' : formatReply(value as ClientRequestReply);
}

/** Describes applied entries. Proposals need no label, because Raft's log writes show them. */
function describeProbe(name: string, data: Plain): string | undefined {
  if (name !== 'apply') return raftLabels.describeProbe?.(name, data);
  const { index, command } = data as { index: number; command: Plain };
  return `applies ${index}: ${formatCommand(command)}`;
}

/** Whether a command contains `register: true`, the skeleton's format for a registration. */
const isRegistration = (command: Plain): boolean =>
  isFields(command) &&
  (command['register'] === true || Object.values(command).some(isRegistration));

/** Removes the `{ tag, command }` wrapper that the README suggests. */
const unwrapCommand = (command: Plain): Plain =>
  isFields(command) && command['command'] !== undefined
    ? unwrapCommand(command['command'])
    : command;

const nameCommand = (command: Plain): Plain =>
  isRegistration(command)
    ? 'register a client'
    : operationsIn(command).map(formatOperation).join(', ') || unwrapCommand(command);

/** Formats a log command as its operations. Other commands are shown without their wrapper. */
export function formatCommand(command: Plain): string {
  const named = nameCommand(command);
  return typeof named === 'string' ? named : shorten(named);
}

/** Returns Raft's saved cells with `rename` applied to each command in the log. */
export function renameCommands(cells: Cells, rename: (command: Plain) => Plain): Cells {
  const log = cells['log'] as LogCell | undefined;
  if (!Array.isArray(log?.entries)) return cells;
  const entries = log.entries.map((entry) => ({ ...entry, command: rename(entry.command) }));
  return { ...cells, log: { ...log, entries } };
}

export const labels: TimelineLabels = guardLabels({
  ...raftLabels,
  describeSave: (before, cells) =>
    raftLabels.describeSave?.(before, renameCommands(cells, nameCommand)) ?? '',
  describe,
  describeRefusal,
  describeCall,
  describeAnswer,
  describeProbe,
});

/** Names a request `put x v1` and its reply `re put x v1`. Other messages are named as in Lab 3. */
export function createMessageNamer(): NameMessage {
  const nameRaftMessage = createRaftMessageNamer();
  const calls = new Map<number, string>();
  return (message, from, to) => {
    const request = parseClientRequest(message);
    if (request) {
      const name = formatOperation(request.args.operation);
      calls.set(request.call, name);
      return name;
    }
    const reply = parseClientReply(message);
    const asked = reply && calls.get(reply.call);
    if (asked !== undefined) return `re ${asked}`;
    return reply ? defaultMessageName(message, from, to) : nameRaftMessage(message, from, to);
  };
}
