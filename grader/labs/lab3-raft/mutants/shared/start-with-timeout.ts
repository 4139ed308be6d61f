import type { Millis } from '#harness';
import { startWith, type Start } from '../../../../../labs/lab3-raft/node.ts';
import type { RaftEnv, RaftProtocol } from '../../../../../labs/lab3-raft/types.ts';
import { createRaft } from '../../../../../solutions/lab3-raft/raft.ts';

/** Starts the solution with a different timeout for one RPC method. */
export function startWithTimeout(method: keyof RaftProtocol, timeout: Millis): Start {
  const limitCalls = (env: RaftEnv): RaftEnv => ({
    ...env,
    rpc: {
      ...env.rpc,
      call: (to, called, args, options) =>
        env.rpc.call(to, called, args, called === method ? { timeout } : options),
    },
  });
  return startWith({ createRaft: (env, ...rest) => createRaft(limitCalls(env), ...rest) });
}
