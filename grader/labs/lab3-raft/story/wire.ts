/**
 * Parsers and filters for Raft messages. Except in `parsePreVote`, that means RequestVote,
 * AppendEntries and InstallSnapshot, and not part E's messages.
 */
import type { DatagramFilter, Plain, RpcMessage } from '#harness';
import { matchMessages, type MessageFilter } from '../../../kit/match-messages.ts';
import type { ArgumentsOf, Method, ReplyBody, ReplyOf, RequestBody } from '../rules/wire/wire.ts';

type WithCallNumber = { readonly call: number };

const METHODS: readonly string[] = ['RequestVote', 'AppendEntries', 'InstallSnapshot'];
const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null;

/** Returns the message if it is a Raft request. Doesn't validate the fields of its arguments. */
export function parseRequest(message: Plain): (RequestBody & WithCallNumber) | undefined {
  const one = message as RpcMessage | null;
  const known = one?.kind === 'rpc' && METHODS.includes(one.method) && isObject(one.args);
  return known ? (one as unknown as RequestBody & WithCallNumber) : undefined;
}

export function parseReply(message: Plain): (ReplyBody & WithCallNumber) | undefined {
  const one = message as RpcMessage | null;
  const known = one?.kind === 'rpc-reply' && METHODS.includes(one.method) && isObject(one.reply);
  return known ? (one as unknown as ReplyBody & WithCallNumber) : undefined;
}

/** Returns a PreVote request's call number and proposed term. */
export function parsePreVote(message: Plain): (WithCallNumber & { term: number }) | undefined {
  const one = message as RpcMessage | null;
  if (one?.kind !== 'rpc' || one.method !== 'PreVote' || !isObject(one.args)) return undefined;
  return { call: one.call, term: (one.args as ArgumentsOf<'RequestVote'>).term };
}

/** Returns the term in a Raft request or reply, or undefined for any other message. */
export function messageTerm(message: Plain): number | undefined {
  const body = parseRequest(message)?.args ?? parseReply(message)?.reply;
  return typeof body?.term === 'number' ? body.term : undefined;
}

/** Whether the message is a request that only a leader sends. */
export const isFromLeader = (message: Plain): boolean => {
  const method = parseRequest(message)?.method;
  return method === 'AppendEntries' || method === 'InstallSnapshot';
};

/** Matches requests for `method`. Use `where` to filter by their arguments. */
export const matchRequests = <M extends Method>(
  method: M,
  which: MessageFilter<ArgumentsOf<M>> = {},
): DatagramFilter =>
  matchMessages(
    { kind: 'rpc', method },
    (message) => parseRequest(message)?.args as ArgumentsOf<M> | undefined,
    which,
  );

/** Matches the AppendEntries requests that carry entries, but not heartbeats. */
export const matchEntries = (which: Omit<MessageFilter<never>, 'where'>): DatagramFilter =>
  matchRequests('AppendEntries', { ...which, where: ({ entries }) => entries.length > 0 });

/** Matches replies to `method`. Use `where` to filter by their contents. */
export const matchReplies = <M extends Method>(
  method: M,
  which: MessageFilter<ReplyOf<M>> = {},
): DatagramFilter =>
  matchMessages(
    { kind: 'rpc-reply', method },
    (message) => parseReply(message)?.reply as ReplyOf<M> | undefined,
    which,
  );
