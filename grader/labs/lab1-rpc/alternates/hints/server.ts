/**
 * Parts B and C. A server that executes each call at most once, despite duplicate requests and its
 * own crashes.
 */
import type { NodeId } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import { isMessage } from '../../../../../labs/lab1-rpc/types.ts';
import type {
  CallId,
  RequestMessage,
  Result,
  ServerEnv,
  Service,
} from '../../../../../labs/lab1-rpc/types.ts';

/** A client's highest watermark, and the results of its calls from that number on. */
type ClientRecord = { watermark: number; results: { [number: string]: Result } };
/** The contents of the `memory` cell. */
type Memory = { [clientId: string]: ClientRecord };

const NEW_CLIENT: ClientRecord = { watermark: 0, results: {} };

type Header = { clientId: string; number: number; watermark: number };

/** Reads an ID such as `c1-0.42/7`, and the watermark. Returns undefined for any other format. */
function parseHeader(id: CallId, extra: unknown): Header | undefined {
  const [, clientId, digits] = /^(.+-.+)\/(\d+)$/.exec(id) ?? [];
  if (clientId === undefined || typeof extra !== 'number') return undefined;
  return { clientId, number: Number(digits), watermark: extra };
}

/** Returns `memory` with a new result, and without the results below the client's watermark. */
function remember(memory: Memory, header: Header, result: Result): Memory {
  const record = findOwn(memory, header.clientId) ?? NEW_CLIENT;
  const watermark = Math.max(record.watermark, header.watermark);
  const all = Object.entries<Result>({ ...record.results, [header.number]: result });
  const results = Object.fromEntries(all.filter(([number]) => Number(number) >= watermark));
  return { ...memory, [header.clientId]: { watermark, results } };
}

export function createServer(env: ServerEnv, service: Service): void {
  const loadMemory = () => (env.disk.load('memory') ?? {}) as Memory;
  // Not saved, because a call that a crash interrupts has to start again.
  const inProgress = new Set<CallId>();

  env.net.receive((message, from) => {
    if (isMessage(message) && message.kind === 'request')
      env.spawn('answer', () => answer(message, from));
  });

  async function answer({ id, method, args, extra }: RequestMessage, from: NodeId): Promise<void> {
    const reply = (result: Result) => env.net.send(from, { kind: 'reply', id, result });
    if (!service.offers(method)) return reply({ status: 'refused', reason: 'no-such-method' });
    const header = parseHeader(id, extra);
    if (!header) return;
    const record = findOwn(loadMemory(), header.clientId) ?? NEW_CLIENT;
    if (header.number < record.watermark) return; // The client is no longer waiting for this call.
    const cached = record.results[header.number];
    if (cached) return reply(cached);
    if (inProgress.has(id)) return;
    inProgress.add(id);
    const step = await service.begin(method, args); // other requests may arrive meanwhile
    // Don't await between the load and the save, or this save could undo a different call.
    const { books, value } = step(env.disk.load('books') ?? service.initial);
    const result: Result = { status: 'ok', value };
    env.disk.save({ books, memory: remember(loadMemory(), header, result) });
    inProgress.delete(id);
    reply(result);
  }
}
