/**
 * A correct program that sends as much as the contract allows. After the first retry, it resends
 * quorum requests every 50 ms. Each server also sends a heartbeat to every server every 50 ms (5 ms
 * on a fast clock), even while idle.
 */
import type { Start } from '../../../../../labs/lab7-project/types.ts';
import { start as startSolution } from '../../../../../solutions/lab7-project/index.ts';

export const start: Start = (env, config) => {
  const server = startSolution(env, config);
  Object.assign(Reflect.get(server, 'quorum') as object, { backOff: () => 50 });
  env.rpc.handle('Heartbeat', () => true);
  env.spawn('heartbeat', async () => {
    for (;;) {
      for (const to of config.servers) void env.rpc.call(to, 'Heartbeat', null, { timeout: 200 });
      await env.sleep(50);
    }
  });
  return server;
};
