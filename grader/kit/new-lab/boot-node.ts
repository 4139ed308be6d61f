import { copyPlain, type BootNode, type NodeApi, type Plain } from '#harness';
import { createBoot, type NodeProgram } from '../lab-kit.ts';

/** What a recorded run stores about a node, so that a replay can start it again. */
export type NodeRole = {
  readonly config: Plain;
  /** Whether the scenario ever called the node while it had a pending call. */
  hasConcurrentCalls: boolean;
};

/**
 * Creates the function that starts a node. A replay makes its calls at fixed times, so after
 * shrinking, or on edited code, a call can arrive before the previous one has returned. Unless the
 * scenario did that too, the call is queued: the program may rely on getting one call at a time.
 */
export function createNodeBoot(program: NodeProgram, plainRole: Plain): BootNode {
  const role = plainRole as NodeRole;
  const boot = createBoot(program, () => copyPlain(role.config, 'config') as object);
  return (env, life) => {
    const server = boot(env, life);
    let pending: Promise<unknown> | undefined;

    async function track(result: Promise<unknown>): Promise<unknown> {
      const value = await result;
      if (pending === result) pending = undefined;
      return value;
    }

    function call(method: NodeApi[string], args: never[]): unknown {
      const run = (): unknown => method.apply(server, args);
      const result = pending && !role.hasConcurrentCalls ? pending.then(run) : run();
      if (!(result instanceof Promise)) return result;
      pending = result;
      return track(result);
    }

    const findMethod = (_: NodeApi, name: string): unknown => {
      const method = server[name];
      return typeof method === 'function' ? (...args: never[]) => call(method, args) : method;
    };
    return new Proxy({}, { get: findMethod });
  };
}
