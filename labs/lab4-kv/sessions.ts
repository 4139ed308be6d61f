/** B3 and part C. The store's data and sessions, as one plain value that all servers agree on. */
import { todo } from '#harness';
import { store } from './store.ts';
import type { ClientRequestArgs, ClientRequestReply, Kv, KvState } from './types.ts';

type ExecutedRequest = { readonly state: KvState; readonly reply: ClientRequestReply };

/** This is enough for part A: it executes every request, even a repeated one. */
function answerRequest(state: KvState, { operation }: ClientRequestArgs): ExecutedRequest {
  // TODO B3: has this call been executed before? Which reply did its clerk get?
  // TODO C3: is this session still known?
  const executed = store.execute(state, operation);
  return { state: executed.state, reply: { status: 'ok', answer: executed.answer } };
}

/** C3. Opens a session. If there are too many, evicts the least recently used one. */
function openSession(state: KvState, clientId: string): KvState {
  return todo('C3');
}

export const kv: Kv = {
  empty: store.empty,
  answerRequest,
  openSession,
  read: (state, key) => store.execute(state, { op: 'get', key }).answer,
};
