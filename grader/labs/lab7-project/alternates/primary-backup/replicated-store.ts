/** Each server forwards its calls to the primary. The first server is the view service. */
import type { Millis, NodeId } from '#harness';
import type { Store, Value } from '../../../../../labs/lab7-project/types.ts';
import type { Operation, ServerEnv } from './protocol.ts';
import { Replica, ROUND_TRIP } from './replica.ts';
import { createFirstView, PING_INTERVAL, serveViews } from './view-service.ts';

const RETRY_PAUSE: Millis = 30;

async function followViews(env: ServerEnv, service: NodeId, replica: Replica): Promise<never> {
  for (;;) {
    if (replica.ready < replica.view.number) await replica.updateBackup();
    const ping = { ready: replica.ready };
    const view = await env.rpc.call(service, 'Ping', ping, { timeout: ROUND_TRIP });
    if (view !== undefined) replica.learn(view);
    await env.sleep(PING_INTERVAL);
  }
}

export function createStore(env: ServerEnv, [service = '', ...holders]: readonly NodeId[]): Store {
  const replica = new Replica(env, createFirstView(holders));
  if (env.id === service) serveViews(env, holders);
  env.spawn('follow views', () => followViews(env, service, replica));
  let calls = 0;

  async function call(operation: Operation): Promise<Value> {
    const command = { ...operation, id: `${env.id}/${++calls}` };
    const options = { timeout: 2 * ROUND_TRIP };
    for (;;) {
      const reply = await env.rpc.call(replica.view.primary, 'Execute', command, options);
      if (reply) replica.learn(reply.view);
      if (reply?.found !== undefined) return reply.found;
      await env.sleep(RETRY_PAUSE);
    }
  }

  return {
    claim: { survives: ['loss', 'failover', 'partition', 'clock'] },
    get: (key) => call({ kind: 'get', key }),
    put: async (key, value) => void (await call({ kind: 'put', key, value })),
    cas: (key, expected, value) => call({ kind: 'cas', key, expected, value }),
  };
}
