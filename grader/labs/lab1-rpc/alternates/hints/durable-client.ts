/** Part D. A client that saves its calls (intents) to disk and finishes them after a crash. */
import { deferred, type NodeId, type Plain } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import { findWatermark, keepSending } from './client.ts';
import { isMessage } from '../../../../../labs/lab1-rpc/types.ts';
import type {
  Args,
  CallId,
  ClientEnv,
  DurableClient,
  Method,
  Result,
} from '../../../../../labs/lab1-rpc/types.ts';

type Unfinished = { number: number; to: NodeId; method: Method; args: Plain; isForgotten?: true };
type Finished = { result: Result };
/** The contents of the `memory` cell. */
type Memory = {
  clientId: string;
  nextNumber: number;
  intents: { [name: string]: Unfinished | Finished };
};
type PendingCall = { name: string; resolve: (result: Result) => void };

class IntentClient implements DurableClient {
  private readonly env: ClientEnv;
  private memory: Memory;
  private readonly pending = new Map<CallId, PendingCall>();
  /** What `outcome` returns, by the intent's name. */
  private readonly outcomes = new Map<string, Promise<Result>>();

  constructor(env: ClientEnv) {
    this.env = env;
    const saved = env.disk.load('memory') as Memory | undefined;
    this.memory = saved ?? { clientId: `${env.id}-${env.random()}`, nextNumber: 1, intents: {} };
    env.net.receive((message) => {
      if (isMessage(message) && message.kind === 'reply') this.finish(message.id, message.result);
    });
    for (const [name, intent] of Object.entries(this.memory.intents)) {
      if ('result' in intent) this.outcomes.set(name, Promise.resolve(intent.result));
      else this.start(name, intent);
    }
  }

  intend<M extends Method>(name: string, to: NodeId, method: M, args: Args<M>): void {
    const { nextNumber, intents } = this.memory;
    if (findOwn(intents, name)) return;
    const intent: Unfinished = { number: nextNumber, to, method, args: { ...args } };
    this.save({ nextNumber: nextNumber + 1, intents: { ...intents, [name]: intent } });
    this.start(name, intent);
  }

  /** Changes some fields of `memory`, both here and on the disk. */
  private save(changes: Partial<Memory>): void {
    this.memory = { ...this.memory, ...changes };
    this.env.disk.save({ memory: this.memory });
  }

  /** Sends a saved intent's request until its reply arrives. */
  private start(name: string, { number, to, method, args }: Unfinished): void {
    const id = `${this.memory.clientId}/${number}`;
    const { promise, resolve } = deferred<Result>();
    this.outcomes.set(name, promise);
    this.pending.set(id, { name, resolve });
    const request = { kind: 'request', id, method, args };
    const send = () => this.env.net.send(to, { ...request, extra: this.watermark() });
    keepSending(this.env, send, () => this.pending.has(id));
  }

  /** The server may discard the results below this number. */
  private watermark(): number {
    const unfinished = Object.values(this.memory.intents).filter((intent) => 'number' in intent);
    return findWatermark(unfinished, this.memory.nextNumber);
  }

  private finish(id: CallId, result: Result): void {
    const call = this.pending.get(id);
    if (!call) return;
    this.pending.delete(id);
    const intent = findOwn(this.memory.intents, call.name);
    if (intent && 'isForgotten' in intent) this.discard(call.name);
    else this.update(call.name, { result });
    call.resolve(result);
  }

  private update(name: string, intent: Unfinished | Finished): void {
    this.save({ intents: { ...this.memory.intents, [name]: intent } });
  }

  outcome(name: string): Promise<Result> {
    const outcome = this.outcomes.get(name);
    if (!outcome) throw new Error(`there is no intent named ${name}`);
    return outcome;
  }

  forget(name: string): void {
    const intent = findOwn(this.memory.intents, name);
    if (!intent) return;
    if ('result' in intent) this.discard(name);
    else this.update(name, { ...intent, isForgotten: true });
  }

  private discard(name: string): void {
    const intents = { ...this.memory.intents };
    delete intents[name];
    this.save({ intents });
    this.outcomes.delete(name);
  }
}

export function createDurableClient(env: ClientEnv): DurableClient {
  return new IntentClient(env);
}
