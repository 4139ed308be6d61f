/** Parsers and filters for the messages between clerks and servers. */
import type { DatagramFilter, Plain, RpcMessage } from '#harness';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  KvProtocol,
  Operation,
  RegisterClientReply,
  Value,
} from '../../../../labs/lab4-kv/types.ts';
import { matchMessages, type MessageFilter } from '../../../kit/match-messages.ts';
import { isFields } from '../../../kit/values.ts';

export type KvMethod = keyof KvProtocol;
const METHODS: ReadonlySet<string> = new Set<KvMethod>([
  'ClientRequest',
  'RegisterClient',
  'ReadIndex',
]);

/** Whether a message belongs to Lab 4's protocol rather than to Raft. */
export function isKvMessage(message: Plain): boolean {
  const { kind, method } = (message ?? {}) as Partial<RpcMessage>;
  return (kind === 'rpc' || kind === 'rpc-reply') && METHODS.has(method ?? '');
}

const RAFT_METHODS: readonly unknown[] = [
  'RequestVote',
  'PreVote',
  'AppendEntries',
  'InstallSnapshot',
  'TimeoutNow',
];

export const isRaftMessage = (message: Plain): boolean =>
  isFields(message) && RAFT_METHODS.includes(message['method']);

const isOperation = (value: unknown): value is Operation =>
  isFields(value) && typeof value['op'] === 'string' && typeof value['key'] === 'string';

/** Parses a ClientRequest. Only the operation's `op` and `key` are validated. */
export function parseClientRequest(
  message: Plain,
): { readonly call: number; readonly args: ClientRequestArgs } | undefined {
  const one = message as RpcMessage | null;
  if (one?.kind !== 'rpc' || one.method !== 'ClientRequest' || !isFields(one.args))
    return undefined;
  return isOperation(one.args['operation'])
    ? (one as unknown as { call: number; args: ClientRequestArgs })
    : undefined;
}

export const isRegistration = (message: Plain): boolean =>
  isFields(message) && message['kind'] === 'rpc' && message['method'] === 'RegisterClient';

/** If a message is a `RegisterClient` reply, returns the delivery ID of its request. */
export function parseAnsweredRegistration(message: Plain): number | undefined {
  const one = message as RpcMessage | null;
  return one?.kind === 'rpc-reply' && one.method === 'RegisterClient' ? one.delivery : undefined;
}

/** Returns the client ID from a successful `RegisterClient` reply. */
export function parseAssignedId(message: Plain): string | undefined {
  const { kind, method, reply } = (message ?? {}) as Partial<
    RpcMessage & { readonly reply: Plain }
  >;
  if (kind !== 'rpc-reply' || method !== 'RegisterClient') return undefined;
  const given = reply as RegisterClientReply | null;
  return given?.status === 'ok' ? given.clientId : undefined;
}

export function parseClientReply(
  message: Plain,
):
  | { readonly call: number; readonly delivery: number; readonly reply: ClientRequestReply }
  | undefined {
  const one = message as RpcMessage | null;
  const isReply = one?.kind === 'rpc-reply' && one.method === 'ClientRequest';
  return isReply && isFields(one.reply)
    ? (one as unknown as { call: number; delivery: number; reply: ClientRequestReply })
    : undefined;
}

/** Returns all requests in a log command, including those nested in batches or wrappers. */
export function requestsIn(command: Plain): readonly ClientRequestArgs[] {
  const requests: ClientRequestArgs[] = [];
  collectRequests(command, requests);
  return requests;
}

/**
 * Appends the requests in `command` to `requests`. Avoids copying, because it runs on every applied
 * command, and a Lab 5 command can contain a whole shard.
 */
function collectRequests(command: Plain | undefined, requests: ClientRequestArgs[]): void {
  if (typeof command !== 'object' || command === null) return;
  const fields = command as { readonly [field: string]: Plain };
  if (isOperation(fields['operation'])) requests.push(command as unknown as ClientRequestArgs);
  for (const name of Object.keys(fields))
    if (name !== 'operation') collectRequests(fields[name], requests);
}

export const operationsIn = (command: Plain): readonly Operation[] =>
  requestsIn(command).map(({ operation }) => operation);

/** Returns a key's value after an operation, given its value before. */
export function valueAfter(before: Value, operation: Operation): Value {
  if (operation.op === 'get') return before;
  if (operation.op === 'append') return (before ?? '') + operation.value;
  if (operation.op === 'put') return operation.value;
  return before === operation.expected ? operation.value : before;
}

/** Matches ClientRequest messages. `where` filters them by their arguments. */
export const matchClientRequests = (which: MessageFilter<ClientRequestArgs> = {}): DatagramFilter =>
  matchMessages(
    { kind: 'rpc', method: 'ClientRequest' },
    (message) => parseClientRequest(message)?.args,
    which,
  );

/** Matches replies to ClientRequest messages. `where` filters them by their contents. */
export const matchClientReplies = (which: MessageFilter<ClientRequestReply> = {}): DatagramFilter =>
  matchMessages(
    { kind: 'rpc-reply', method: 'ClientRequest' },
    (message) => parseClientReply(message)?.reply,
    which,
  );
