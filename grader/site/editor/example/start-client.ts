/**
 * The starter code for step A1 of a visitor who has fixed the worked example. It restates that fix
 * with a table of pending calls, because the hints and answers of the later steps build on one.
 */
export const START_CLIENT = `/**
 * Part A. The client that you fixed in the worked example, rearranged for the steps ahead. There,
 * each call added a receiver that was never removed. Here, one receiver looks up each reply's ID
 * in a table of pending calls.
 */
import { deferred, type Deferred, type Millis, type NodeId } from '#harness';
import { DEADLINE, isMessage } from './types.ts';
import type { Args, CallId, Client, ClientEnv, Method, Outcome, Value } from './types.ts';

export function createClient(env: ClientEnv): Client {
  // TODO A2: end a call at its deadline.
  // TODO A3: retry until a reply arrives.
  // TODO A4: back off, with jitter.
  // TODO A5: distinguish refused from unknown.

  // TODO A1: two clients on one machine both choose the ID c1/1. Make clientId unique.
  const clientId = env.id;
  let nextNumber = 1;

  // The table: each call that is waiting for its reply, by ID.
  const pending = new Map<CallId, Deferred<Outcome>>();

  /** Makes a call return \`outcome\`, unless the call has already ended. */
  function end(id: CallId, outcome: Outcome): void {
    const call = pending.get(id);
    if (call === undefined) return;
    pending.delete(id);
    call.resolve(outcome);
  }

  env.net.receive((message) => {
    if (isMessage(message) && message.kind === 'reply') end(message.id, message.result);
  });

  return {
    call<M extends Method>(
      to: NodeId,
      method: M,
      args: Args<M>,
      options?: { within?: Millis },
    ): Promise<Outcome<Value<M>>> {
      const number = nextNumber++;
      const id = \`\${clientId}/\${number}\`;
      const call = deferred<Outcome>();
      pending.set(id, call);
      env.net.send(to, { kind: 'request', id, method, args });
      return call.promise as Promise<Outcome<Value<M>>>;
    },
  };
}
`;
