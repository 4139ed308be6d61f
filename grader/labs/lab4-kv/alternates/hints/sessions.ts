/** B3 and part C. The store's data and sessions, as one plain value that all servers agree on. */
import type { Plain } from '#harness';
import { store } from './store.ts';
import {
  MAX_SESSIONS,
  type Answer,
  type ClientRequestArgs,
  type ClientRequestReply,
  type Kv,
  type KvState,
} from '../../../../../labs/lab4-kv/types.ts';

/** A session: the last call that was executed for a clerk, and its result. */
type LastCall = {
  readonly clientId: string;
  readonly sequenceNum: number;
  readonly answer: Answer;
};
/** The sessions are ordered by last use, oldest first. */
type State = { readonly data: Plain; readonly sessions: readonly LastCall[] };
type ExecutedRequest = { readonly state: KvState; readonly reply: ClientRequestReply };

/** Executes a request, unless its session shows that it is a duplicate. */
function answerRequest(state: State, { operation, session }: ClientRequestArgs): ExecutedRequest {
  if (session === undefined) {
    const { state: data, answer } = store.execute(state.data, operation);
    return { state: { ...state, data }, reply: { status: 'ok', answer } };
  }

  const { clientId, sequenceNum } = session;
  const last = state.sessions.find((call) => call.clientId === clientId);
  if (last === undefined) return { state, reply: { status: 'session-expired' } };
  if (sequenceNum <= last.sequenceNum) {
    // The clerk has moved on from an older call, so nobody needs that result.
    if (sequenceNum < last.sequenceNum) return { state, reply: { status: 'unknown' } };
    return { state, reply: { status: 'ok', answer: last.answer } };
  }

  const { state: data, answer } = store.execute(state.data, operation);
  const others = state.sessions.filter((call) => call !== last);
  const sessions = [...others, { clientId, sequenceNum, answer }];
  return { state: { data, sessions }, reply: { status: 'ok', answer } };
}

/** Opens a session. If there are too many, evicts the least recently used one. */
function openSession(state: State, clientId: string): State {
  const sessions = [...state.sessions, { clientId, sequenceNum: 0, answer: null }];
  return { ...state, sessions: sessions.slice(-MAX_SESSIONS) };
}

export const kv: Kv = {
  empty: { data: store.empty, sessions: [] },
  answerRequest: (state, request) => answerRequest(state as State, request),
  openSession: (state, clientId) => openSession(state as State, clientId),
  read: (state, key) => store.execute((state as State).data, { op: 'get', key }).answer,
};
