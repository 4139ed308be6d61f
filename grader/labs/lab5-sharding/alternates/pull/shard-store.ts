/** A shard: its data and its sessions, as one value that can be sent to another group. */
import type { Answer, ClientRequestArgs, ClientRequestReply, Key, Operation, Value } from '#lab4';
import type { Shard } from '../../../../../labs/lab5-sharding/types.ts';

/** A client's last call and its result. The sequence number is 0 before the first call. */
type LastCall = readonly [clientId: string, sequenceNum: number, answer: Answer];

export type ShardStore = {
  readonly data: { readonly [key: Key]: string };
  /** In LRU order, with the most recently used last. */
  readonly calls: readonly LastCall[];
  /** The number of clients that have ever registered with this shard, under any owner. */
  readonly clients: number;
};

export const EMPTY_STORE: ShardStore = { data: {}, calls: [], clients: 0 };
/** The same as `MAX_SESSIONS` in Lab 4. */
const SESSIONS_KEPT = 20;

export const readValue = ({ data }: ShardStore, key: Key): Value =>
  Object.hasOwn(data, key) ? (data[key] ?? null) : null;

/** The counter moves with the shard, so client IDs stay unique across groups. */
export function registerClient(
  store: ShardStore,
  shard: Shard,
): { store: ShardStore; clientId: string } {
  const clients = store.clients + 1;
  const clientId = `shard ${shard}, client ${clients}`;
  const calls: ShardStore['calls'] = [...store.calls, [clientId, 0, null]];
  return { store: { ...store, calls: calls.slice(-SESSIONS_KEPT), clients }, clientId };
}

/** Returns the reply for a duplicate or an expired session, or undefined for a new request. */
export function findReply(
  { calls }: ShardStore,
  { session }: ClientRequestArgs,
): ClientRequestReply | undefined {
  if (!session) return undefined;
  const last = calls.find(([clientId]) => clientId === session.clientId);
  if (!last) return { status: 'session-expired' };
  const [, sequenceNum, answer] = last;
  if (session.sequenceNum > sequenceNum) return undefined;
  return session.sequenceNum === sequenceNum ? { status: 'ok', answer } : { status: 'unknown' };
}

export function answerRequest(
  store: ShardStore,
  request: ClientRequestArgs,
): { store: ShardStore; reply: ClientRequestReply } {
  const known = findReply(store, request);
  if (known) return { store, reply: known };
  const { operation, session } = request;
  const answer = readValue(store, operation.key);
  const data = writeValue(store.data, operation.key, computeValue(operation, answer));
  const reply: ClientRequestReply = { status: 'ok', answer };
  if (!session) return { store: { ...store, data }, reply };
  const { clientId, sequenceNum } = session;
  const others = store.calls.filter(([name]) => name !== clientId);
  return {
    store: { ...store, data, calls: [...others, [clientId, sequenceNum, answer]] },
    reply,
  };
}

function computeValue(operation: Operation, before: Value): Value {
  switch (operation.op) {
    case 'get':
      return before;
    case 'put':
      return operation.value;
    case 'append':
      return (before ?? '') + operation.value;
    case 'cas':
      return before === operation.expected ? operation.value : before;
  }
}

function writeValue(data: ShardStore['data'], key: Key, value: Value): ShardStore['data'] {
  if (value !== null) return { ...data, [key]: value };
  const { [key]: _removed, ...others } = data;
  return others;
}
