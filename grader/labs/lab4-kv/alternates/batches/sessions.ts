import {
  MAX_SESSIONS,
  type Answer,
  type ClientRequestArgs,
  type ClientRequestReply,
  type Kv,
  type KvState,
} from '../../../../../labs/lab4-kv/types.ts';
import { execute, readKey, type Data } from './store.ts';

type ClientSession = {
  /** The sequence number of the last call, or 0 before the first. `answer` is its result. */
  readonly sequenceNum: number;
  readonly answer: Answer;
  /** The value of `uses` when this client's last request was applied, for LRU eviction. */
  readonly lastUse: number;
};
type Sessions = { readonly [clientId: string]: ClientSession };
type State = { readonly data: Data; readonly sessions: Sessions; readonly uses: number };
type ExecutedRequest = { readonly state: State; readonly reply: ClientRequestReply };

const EMPTY: State = { data: {}, sessions: {}, uses: 0 };

/** Stores a session and marks it as most recently used. Duplicate requests count as uses. */
function withSession(
  { data, sessions, uses }: State,
  clientId: string,
  session: Omit<ClientSession, 'lastUse'>,
): State {
  const used = { ...session, lastUse: uses };
  return { data, sessions: { ...sessions, [clientId]: used }, uses: uses + 1 };
}

function answerRequest(state: State, { operation, session }: ClientRequestArgs): ExecutedRequest {
  if (!session) {
    const { state: data, answer } = execute(state.data, operation);
    return { state: { ...state, data }, reply: { status: 'ok', answer } };
  }
  const { clientId, sequenceNum } = session;
  const known = Object.hasOwn(state.sessions, clientId) ? state.sessions[clientId] : undefined;
  if (!known) return { state, reply: { status: 'session-expired' } };
  if (sequenceNum <= known.sequenceNum) {
    const isLastCall = sequenceNum === known.sequenceNum;
    const reply = isLastCall
      ? ({ status: 'ok', answer: known.answer } as const)
      : ({ status: 'unknown' } as const);
    return { state: withSession(state, clientId, known), reply };
  }
  const { state: data, answer } = execute(state.data, operation);
  return {
    state: withSession({ ...state, data }, clientId, { sequenceNum, answer }),
    reply: { status: 'ok', answer },
  };
}

/** Evicts in bulk: above twice `MAX_SESSIONS`, keeps only the `MAX_SESSIONS` most recently used. */
function forgetOldSessions(state: State): State {
  const all = Object.entries(state.sessions);
  if (all.length <= 2 * MAX_SESSIONS) return state;
  const newest = all.toSorted(([, a], [, b]) => b.lastUse - a.lastUse).slice(0, MAX_SESSIONS);
  return { ...state, sessions: Object.fromEntries(newest) };
}

function openSession(state: State, clientId: string): State {
  if (Object.hasOwn(state.sessions, clientId)) return state;
  return forgetOldSessions(withSession(state, clientId, { sequenceNum: 0, answer: null }));
}

export const kv: Kv = {
  empty: EMPTY,
  answerRequest: (state, request) => answerRequest(state as State, request),
  openSession: (state: KvState, clientId) => openSession(state as State, clientId),
  read: (state, key) => readKey((state as State).data, key),
};
