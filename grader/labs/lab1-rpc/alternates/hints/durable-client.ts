/** Part D. A client that saves its calls (intents) to disk and finishes them after a crash. */
import { deferred, type NodeId, type Plain } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import { keepSending } from './retry.ts';
import { isMessage, type RequestMessage } from '../../../../../labs/lab1-rpc/types.ts';
import type {
  CallId,
  ClientEnv,
  DurableClient,
  Result,
} from '../../../../../labs/lab1-rpc/types.ts';

type Unfinished = {
  id: CallId;
  number: number;
  to: NodeId;
  method: string;
  args: Plain;
  forgotten?: true;
};
type Finished = { result: Result };
type Intents = { [intent: string]: Unfinished | Finished };
type Memory = { name: string; nextNumber: number; intents: Intents };
type PendingCall = { intent: string; resolve: (result: Result) => void };

export function createDurableClient(env: ClientEnv): DurableClient {
  let memory: Memory = (env.disk.load('memory') as Memory | undefined) ?? {
    name: `${env.id}-${env.random()}`,
    nextNumber: 1,
    intents: {},
  };
  const pending = new Map<CallId, PendingCall>();
  const outcomes = new Map<string, Promise<Result>>();

  env.net.receive((message) => {
    if (isMessage(message) && message.kind === 'reply') finish(message.id, message.result);
  });

  for (const [intent, call] of Object.entries(memory.intents)) {
    if ('result' in call) outcomes.set(intent, Promise.resolve(call.result));
    else start(intent, call);
  }

  function save(next: Memory): void {
    memory = next;
    env.disk.save({ memory });
  }

  function update(intent: string, entry: Unfinished | Finished): void {
    save({ ...memory, intents: { ...memory.intents, [intent]: entry } });
  }

  function discard(intent: string): void {
    const intents = { ...memory.intents };
    delete intents[intent];
    save({ ...memory, intents });
    outcomes.delete(intent);
  }

  /** The lowest number of any unfinished intent, or the next unused number. */
  function watermark(): number {
    const unfinished = Object.values(memory.intents).filter((entry) => 'number' in entry);
    return Math.min(memory.nextNumber, ...unfinished.map((entry) => entry.number));
  }

  function start(intent: string, { id, to, method, args }: Unfinished): void {
    const { promise, resolve } = deferred<Result>();
    outcomes.set(intent, promise);
    pending.set(id, { intent, resolve });
    const request: RequestMessage = { kind: 'request', id, method, args };
    keepSending(env, { to, request, isPending: () => pending.has(id), watermark });
  }

  function finish(id: CallId, result: Result): void {
    const call = pending.get(id);
    if (!call) return;
    pending.delete(id);
    if ((memory.intents[call.intent] as Unfinished).forgotten) discard(call.intent);
    else update(call.intent, { result });
    call.resolve(result);
  }

  return {
    intend(intent, to, method, args): void {
      if (findOwn(memory.intents, intent)) return;
      const { name, nextNumber: number } = memory;
      const call: Unfinished = { id: `${name}/${number}`, number, to, method, args: { ...args } };
      save({ name, nextNumber: number + 1, intents: { ...memory.intents, [intent]: call } });
      start(intent, call);
    },
    outcome(intent: string): Promise<Result> {
      return outcomes.get(intent)!;
    },
    forget(intent: string): void {
      const entry = findOwn(memory.intents, intent);
      if (!entry) return;
      if ('result' in entry) discard(intent);
      else update(intent, { ...entry, forgotten: true });
    },
  };
}
