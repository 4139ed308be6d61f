/** Given. Lets you route the requests of a Lab 4 clerk. */
import type { Args, Millis, NodeId, Reply } from '#harness';
import type { ClerkEnv, KvProtocol } from '#lab4';
import type { ClientEnv } from './types.ts';

/** The RPC methods that a Lab 4 clerk calls. */
export type RoutedMethod = 'ClientRequest' | 'RegisterClient';
export type RoutedArgs = Args<KvProtocol, RoutedMethod>;
export type RoutedReply = Reply<KvProtocol, RoutedMethod>;

/** A replacement for `env.rpc.call`. */
export type SendRequest = (
  to: NodeId,
  method: RoutedMethod,
  args: RoutedArgs,
  options: { readonly timeout?: Millis },
) => Promise<RoutedReply | undefined>;

/** Returns a copy of `env` that sends its RPCs through `send`. */
export function withCalls(env: ClientEnv, send: SendRequest): ClerkEnv {
  const call = (to: NodeId, method: RoutedMethod, args: RoutedArgs, options = {}) =>
    send(to, method, args, options);
  return { ...env, rpc: { handle: env.rpc.handle, call: call as ClerkEnv['rpc']['call'] } };
}
