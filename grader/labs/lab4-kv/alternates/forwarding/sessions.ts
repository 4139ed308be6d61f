import {
  MAX_SESSIONS,
  type Answer,
  type ClientRequestArgs,
  type ClientRequestReply,
  type Kv,
} from '../../../../../labs/lab4-kv/types.ts';
import { execute, findValue, type Pairs } from './store.ts';

/** A client's session: the sequence number and result of its last call. */
type Row = readonly [clientId: string, sequenceNum: number, answer: Answer];
/** Sessions in LRU order, with the most recently used last. */
type Table = readonly Row[];
type State = readonly [data: Pairs, sessions: Table];

const EMPTY: State = [[], []];
/** The assignment allows any limit from MAX_SESSIONS to twice that. */
const SESSIONS_KEPT = MAX_SESSIONS + 10;

const withNewest = (table: Table, newest: Row): Table => [
  ...table.filter(([clientId]) => clientId !== newest[0]),
  newest,
];

function answerRequest(
  state: State,
  { operation, session }: ClientRequestArgs,
): { state: State; reply: ClientRequestReply } {
  const [data, sessions] = state;
  if (!session) {
    const executed = execute(data, operation);
    return { state: [executed.state, sessions], reply: { status: 'ok', answer: executed.answer } };
  }
  const { clientId, sequenceNum } = session;
  const row = sessions.find(([name]) => name === clientId);
  if (!row) return { state, reply: { status: 'session-expired' } };
  const [, lastNumber, lastAnswer] = row;
  // A duplicate changes nothing, not even the LRU order.
  if (sequenceNum < lastNumber) return { state, reply: { status: 'unknown' } };
  if (sequenceNum === lastNumber) return { state, reply: { status: 'ok', answer: lastAnswer } };
  const { state: newData, answer } = execute(data, operation);
  const newSessions = withNewest(sessions, [clientId, sequenceNum, answer]);
  return { state: [newData, newSessions], reply: { status: 'ok', answer } };
}

/** A new session starts at sequence number 0. */
const openSession = ([data, sessions]: State, clientId: string): State => [
  data,
  withNewest(sessions, [clientId, 0, null]).slice(-SESSIONS_KEPT),
];

export const kv: Kv = {
  empty: EMPTY,
  answerRequest: (state, request) => answerRequest(state as State, request),
  openSession: (state, clientId) => openSession(state as State, clientId),
  read: (state, key) => findValue((state as State)[0], key),
};
