/** Part A. An RPC client. Each call ends when its reply arrives or its deadline passes. */
import { deferred, type Millis, type NodeId } from '#harness';
import { FIRST_BOUND, keepSending, MAX_PAUSE } from './retry.ts';
import { DEADLINE, isMessage, type RequestMessage } from '../../../../../labs/lab1-rpc/types.ts';
import type {
  Args,
  CallId,
  Client,
  ClientEnv,
  Method,
  Outcome,
  Value,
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

export function createClient(env: ClientEnv): Client {
  const name = `${env.id}-${env.random()}`;
  const pending = new Map<CallId, PendingCall>();
  let nextNumber = 1;
  let roundTrips: Millis[] = [];
  let firstPause = FIRST_BOUND;

  env.net.receive((message) => {
    if (!isMessage(message) || message.kind !== 'reply') return;
    const call = pending.get(message.id);
    if (call) adaptFirstPause(call);
    end(message.id, message.result);
  });

  /** A retried call is not measured; it lengthens the next call's first pause instead. */
  function adaptFirstPause({ sentAt, retried }: PendingCall): void {
    if (!retried) roundTrips = [...roundTrips, env.now() - sentAt].slice(-RECENT_TRIPS);
    const wanted = retried ? firstPause * 2 : Math.max(...roundTrips) * MARGIN;
    firstPause = Math.min(Math.max(wanted, MIN_PAUSE), MAX_PAUSE);
  }

  /** All calls below this number have ended. */
  function watermark(): number {
    return Math.min(nextNumber, ...[...pending.values()].map((call) => call.number));
  }

  function end(id: CallId, outcome: Outcome): void {
    const call = pending.get(id);
    if (!call) return;
    pending.delete(id);
    call.resolve(outcome);
  }

  return {
    call<M extends Method>(
      to: NodeId,
      method: M,
      args: Args<M>,
      options?: { within?: Millis },
    ): Promise<Outcome<Value<M>>> {
      const { promise, resolve } = deferred<Outcome>();
      const number = nextNumber++;
      const id = `${name}/${number}`;
      const call: PendingCall = { number, sentAt: env.now(), retried: false, resolve };
      pending.set(id, call);
      const request: RequestMessage = { kind: 'request', id, method, args: { ...args } };
      keepSending(env, {
        to,
        request,
        watermark,
        firstPause,
        isPending: () => pending.has(id),
        onRetry: () => (call.retried = true),
      });
      env.spawn('deadline', async () => {
        await env.sleep(options?.within ?? DEADLINE);
        end(id, { status: 'unknown' });
      });
      return promise as Promise<Outcome<Value<M>>>;
    },
  };
}
