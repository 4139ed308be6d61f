/**
 * Parts B and C. A server that executes each call at most once, despite duplicate requests and its
 * own crashes.
 */
import type { NodeId } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import {
  isMessage,
  type CallId,
  type RequestMessage,
  type Result,
  type ServerEnv,
  type Service,
} from '../../../../../labs/lab1-rpc/types.ts';

type ClientRecord = { watermark: number; results: { [number: string]: Result } };
type Memory = { [client: string]: ClientRecord };
type Header = { client: string; number: number; watermark: number };

const NEW_CLIENT: ClientRecord = { watermark: 0, results: {} };

/** Returns undefined if the request is not in our client's format. */
function parseHeader({ id, extra }: RequestMessage): Header | undefined {
  const match = /^(.+-.+)\/(\d+)$/.exec(id);
  if (!match || typeof extra !== 'number') return undefined;
  return { client: match[1] as string, number: Number(match[2]), watermark: extra };
}

export function createServer(env: ServerEnv, service: Service): void {
  const loadMemory = (): Memory => (env.disk.load('memory') ?? {}) as Memory;
  const inProgress = new Set<CallId>();

  env.net.receive((message, from) => {
    if (isMessage(message) && message.kind === 'request')
      env.spawn('answer', () => answer(message, from));
  });

  async function answer(request: RequestMessage, from: NodeId): Promise<void> {
    const { id, method, args } = request;
    const header = parseHeader(request);
    if (!header) return;
    const reply = (result: Result): void => env.net.send(from, { kind: 'reply', id, result });
    const known = findOwn(loadMemory(), header.client) ?? NEW_CLIENT;
    const cached = known.results[header.number];
    if (cached) return reply(cached);
    if (header.number < known.watermark) return;
    if (!service.offers(method)) return reply({ status: 'refused', reason: 'no-such-method' });
    if (inProgress.has(id)) return;
    inProgress.add(id);
    const step = await service.begin(method, args);
    const { books, value } = step(env.disk.load('books') ?? service.initial);
    const result: Result = { status: 'ok', value };
    env.disk.save({ books, memory: remember(loadMemory(), header, result) });
    inProgress.delete(id);
    reply(result);
  }
}

/** Adds a result, keeps the highest watermark and discards the results below it. */
function remember(memory: Memory, header: Header, result: Result): Memory {
  const known = findOwn(memory, header.client) ?? NEW_CLIENT;
  const watermark = Math.max(known.watermark, header.watermark);
  const all = Object.entries<Result>({ ...known.results, [header.number]: result });
  const results = Object.fromEntries(all.filter(([number]) => Number(number) >= watermark));
  return { ...memory, [header.client]: { watermark, results } };
}
