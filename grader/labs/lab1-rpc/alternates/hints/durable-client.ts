/** Part D. A client that saves its calls (intents) to disk and finishes them after a crash. */
import { deferred, type NodeId, type Plain } from '#harness';
import { findOwn } from '../../../../../labs/lab1-rpc/bank.ts';
import { keepSending } from './retry.ts';
import {
  isMessage,
  type Args,
  type CallId,
  type ClientEnv,
  type DurableClient,
  type Method,
  type RequestMessage,
  type Result,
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

class HintedDurableClient implements DurableClient {
  readonly #env: ClientEnv;
  #memory: Memory;
  readonly #pending = new Map<CallId, PendingCall>();
  readonly #outcomes = new Map<string, Promise<Result>>();

  constructor(env: ClientEnv) {
    this.#env = env;
    this.#memory = (env.disk.load('memory') as Memory | undefined) ?? {
      name: `${env.id}-${env.random()}`,
      nextNumber: 1,
      intents: {},
    };
    env.net.receive((message) => {
      if (isMessage(message) && message.kind === 'reply') this.#finish(message.id, message.result);
    });
    for (const [intent, call] of Object.entries(this.#memory.intents)) {
      if ('result' in call) this.#outcomes.set(intent, Promise.resolve(call.result));
      else this.#start(intent, call);
    }
  }

  #save(memory: Memory): void {
    this.#memory = memory;
    this.#env.disk.save({ memory });
  }

  #update(intent: string, entry: Unfinished | Finished): void {
    this.#save({ ...this.#memory, intents: { ...this.#memory.intents, [intent]: entry } });
  }

  #discard(intent: string): void {
    const intents = { ...this.#memory.intents };
    delete intents[intent];
    this.#save({ ...this.#memory, intents });
    this.#outcomes.delete(intent);
  }

  /** The lowest number of any unfinished intent, or the next unused number. */
  #watermark(): number {
    const unfinished = Object.values(this.#memory.intents).filter((entry) => 'number' in entry);
    return Math.min(this.#memory.nextNumber, ...unfinished.map((entry) => entry.number));
  }

  #start(intent: string, { id, to, method, args }: Unfinished): void {
    const { promise, resolve } = deferred<Result>();
    this.#outcomes.set(intent, promise);
    this.#pending.set(id, { intent, resolve });
    keepSending(this.#env, {
      to,
      request: { kind: 'request', id, method, args } satisfies RequestMessage,
      isPending: () => this.#pending.has(id),
      watermark: () => this.#watermark(),
    });
  }

  #finish(id: CallId, result: Result): void {
    const call = this.#pending.get(id);
    if (!call) return;
    this.#pending.delete(id);
    if ((this.#memory.intents[call.intent] as Unfinished).forgotten) this.#discard(call.intent);
    else this.#update(call.intent, { result });
    call.resolve(result);
  }

  intend<M extends Method>(intent: string, to: NodeId, method: M, args: Args<M>): void {
    const { name, nextNumber: number, intents } = this.#memory;
    if (findOwn(intents, intent)) return;
    const call: Unfinished = { id: `${name}/${number}`, number, to, method, args: { ...args } };
    this.#save({ name, nextNumber: number + 1, intents: { ...intents, [intent]: call } });
    this.#start(intent, call);
  }

  outcome(intent: string): Promise<Result> {
    return this.#outcomes.get(intent) as Promise<Result>;
  }

  forget(intent: string): void {
    const entry = findOwn(this.#memory.intents, intent);
    if (!entry) return;
    if ('result' in entry) this.#discard(intent);
    else this.#update(intent, { ...entry, forgotten: true });
  }
}

export const createDurableClient = (env: ClientEnv): DurableClient => new HintedDurableClient(env);
