/** Part A. An RPC client. Each call ends when its reply arrives or its deadline passes. */
import { deferred, type Millis, type NodeId } from '#harness';
import { FIRST_BOUND, keepSending, MAX_PAUSE } from './retry.ts';
import {
  DEADLINE,
  isMessage,
  type Args,
  type CallId,
  type Client,
  type ClientEnv,
  type Method,
  type Outcome,
  type RequestMessage,
  type Value,
} from '../../../../../labs/lab1-rpc/types.ts';

const RECENT_TRIPS = 5;
const MARGIN = 1.2;
const MIN_PAUSE: Millis = 50;

type PendingCall = {
  number: number;
  sentAt: Millis;
  retried: boolean;
  resolve: (outcome: Outcome) => void;
};

class HintedClient implements Client {
  readonly #env: ClientEnv;
  readonly #name: string;
  readonly #pending = new Map<CallId, PendingCall>();
  #nextNumber = 1;
  #roundTrips: Millis[] = [];
  #firstPause = FIRST_BOUND;

  constructor(env: ClientEnv) {
    this.#env = env;
    this.#name = `${env.id}-${env.random()}`;
    env.net.receive((message) => {
      if (!isMessage(message) || message.kind !== 'reply') return;
      const call = this.#pending.get(message.id);
      if (call) this.#adaptFirstPause(call);
      this.#end(message.id, message.result);
    });
  }

  /** A retried call is not measured; it lengthens the next call's first pause instead. */
  #adaptFirstPause({ sentAt, retried }: PendingCall): void {
    if (!retried)
      this.#roundTrips = [...this.#roundTrips, this.#env.now() - sentAt].slice(-RECENT_TRIPS);
    const wanted = retried ? this.#firstPause * 2 : Math.max(...this.#roundTrips) * MARGIN;
    this.#firstPause = Math.min(Math.max(wanted, MIN_PAUSE), MAX_PAUSE);
  }

  /** All calls below this number have ended. */
  #watermark(): number {
    return Math.min(this.#nextNumber, ...[...this.#pending.values()].map((call) => call.number));
  }

  #end(id: CallId, outcome: Outcome): void {
    const call = this.#pending.get(id);
    if (!call) return;
    this.#pending.delete(id);
    call.resolve(outcome);
  }

  call<M extends Method>(
    to: NodeId,
    method: M,
    args: Args<M>,
    options?: { within?: Millis },
  ): Promise<Outcome<Value<M>>> {
    const env = this.#env;
    const { promise, resolve } = deferred<Outcome>();
    const number = this.#nextNumber++;
    const id = `${this.#name}/${number}`;
    const call: PendingCall = { number, sentAt: env.now(), retried: false, resolve };
    this.#pending.set(id, call);
    const request: RequestMessage = { kind: 'request', id, method, args: { ...args } };
    keepSending(env, {
      to,
      request,
      watermark: () => this.#watermark(),
      firstPause: this.#firstPause,
      isPending: () => this.#pending.has(id),
      onRetry: () => (call.retried = true),
    });
    env.spawn('deadline', async () => {
      await env.sleep(options?.within ?? DEADLINE);
      this.#end(id, { status: 'unknown' });
    });
    return promise as Promise<Outcome<Value<M>>>;
  }
}

export const createClient = (env: ClientEnv): Client => new HintedClient(env);
