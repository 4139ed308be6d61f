/**
 * A correct program that answers as late as the contract allows. A call waits 4 s before it begins,
 * waits 4 s between retries of a quorum request (40 s on a slow clock), and holds its answer until
 * 9.9 s have passed. Paxos decisions aren't announced to the other servers.
 */
import type { Start } from '../../../../../labs/lab7-project/types.ts';
import { start as startSolution } from '../../../../../solutions/lab7-project/index.ts';

type Method = (...args: unknown[]) => Promise<unknown>;

export const start: Start = (env, config) => {
  const server = startSolution({ ...env, net: { ...env.net, send: (): void => {} } }, config);
  Object.assign(Reflect.get(server, 'quorum') as object, { backOff: () => 4000 });
  for (const name of ['get', 'put', 'cas', 'propose'].filter((one) => one in server)) {
    const method = Reflect.get(server, name) as Method;
    const slowMethod: Method = async (...args) => {
      const deadline = env.now() + 9900;
      await env.sleep(4000);
      const answer = await method.apply(server, args);
      await env.sleep(deadline - env.now());
      return answer;
    };
    Reflect.set(server, name, slowMethod);
  }
  return server;
};
