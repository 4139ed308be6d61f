/** Part A. An RPC client. Each call ends when its reply arrives or its deadline passes. */
import { todo, type Millis, type NodeId } from '#harness';
import type { Args, Client, ClientEnv, Method, Outcome, Value } from './types.ts';

export function createClient(env: ClientEnv): Client {
  // TODO A2: end a call at its deadline.
  // TODO A3: retry until a reply arrives.
  // TODO A4: back off, with jitter.
  // TODO A5: distinguish refused from unknown.
  // Set up the state that all of this client's calls share here.
  return {
    call<M extends Method>(
      to: NodeId,
      method: M,
      args: Args<M>,
      options?: { within?: Millis },
    ): Promise<Outcome<Value<M>>> {
      // If `promise` comes from a table of all pending calls, TypeScript doesn't know the exact
      // type of its outcome, so you need a cast:
      // return promise as Promise<Outcome<Value<M>>>;
      return todo('A1');
    },
  };
}
