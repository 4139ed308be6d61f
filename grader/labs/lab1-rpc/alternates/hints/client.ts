/** Part A. An RPC client. Each call ends when its reply arrives or its deadline passes. */
import { deferred, type Deferred, type Millis, type NodeId } from '#harness';
import { RetryTimeout } from './retry-timeout.ts';
import { DEADLINE, isMessage } from '../../../../../labs/lab1-rpc/types.ts';
import type {
  Args,
  CallId,
  Client,
  ClientEnv,
  Method,
  Outcome,
  Value,
} from '../../../../../labs/lab1-rpc/types.ts';

/** The default upper bound on a call's first pause. */
const FIRST_BOUND: Millis = 500;
/** No pause is longer than this, which is just under the two-second limit. */
const MAX_BOUND: Millis = 1_900;

/** Calls `send` now, and again after each pause, for as long as the call is pending. */
export function keepSending(
  env: ClientEnv,
  send: () => void,
  isPending: () => boolean,
  firstBound = FIRST_BOUND,
): void {
  env.spawn('retry', async () => {
    let bound = firstBound;
    while (isPending()) {
      send();
      await env.sleep(bound / 2 + (bound / 2) * env.random());
      bound = Math.min(2 * bound, MAX_BOUND);
    }
  });
}

type PendingCall = Deferred<Outcome> & { number: number; sentAt: Millis; requests: number };

/** Returns the sequence number below which all of a client's calls have ended. */
export function findWatermark(pending: Iterable<{ number: number }>, nextNumber: number): number {
  return Math.min(nextNumber, ...Array.from(pending, (call) => call.number));
}

export function createClient(env: ClientEnv): Client {
  const clientId = `${env.id}-${env.random()}`;
  let nextNumber = 1;
  const pending = new Map<CallId, PendingCall>();
  const timeout = new RetryTimeout();

  /** Ends a call. Does nothing if the call isn't pending. */
  function end(id: CallId, outcome: Outcome): void {
    pending.get(id)?.resolve(outcome);
    pending.delete(id);
  }

  env.net.receive((message) => {
    if (!isMessage(message) || message.kind !== 'reply') return;
    const call = pending.get(message.id);
    if (call) timeout.update(call.requests, env.now() - call.sentAt);
    end(message.id, message.result);
  });

  return {
    call<M extends Method>(
      to: NodeId,
      method: M,
      args: Args<M>,
      options?: { within?: Millis },
    ): Promise<Outcome<Value<M>>> {
      const number = nextNumber++;
      const id = `${clientId}/${number}`;
      const call = { ...deferred<Outcome>(), number, sentAt: env.now(), requests: 0 };
      pending.set(id, call);
      const request = { kind: 'request', id, method, args: { ...args } };
      const send = () => {
        call.requests++;
        env.net.send(to, { ...request, extra: findWatermark(pending.values(), nextNumber) });
      };
      keepSending(env, send, () => pending.has(id), 2 * timeout.value);
      env.spawn('deadline', async () => {
        await env.sleep(options?.within ?? DEADLINE);
        end(id, { status: 'unknown' });
      });
      return call.promise as Promise<Outcome<Value<M>>>;
    },
  };
}
