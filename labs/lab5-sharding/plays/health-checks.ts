/** Note 22: a load balancer that takes slow servers out of service. */
import type { Env, Millis, NodeId } from '#harness';
import { defineExperiment, type Experiment } from '#kit';
import type { ShardStory } from '#kit/lab5';
import { startProgram } from './define.ts';

interface WebServer {
  Ask(request: number): string;
  Ping(nothing: null): string;
}

const SERVERS: readonly NodeId[] = ['web1', 'web2', 'web3', 'web4'];
/** The CPU time per request, which limits a server to 100 requests a second. */
const WORK: Millis = 10;
/** How long a user waits before giving up. */
const PATIENCE: Millis = 1000;
/** The time between two health checks of a server. */
const INTERVAL: Millis = 500;
/** The default timeout for a health check. */
const DEADLINE: Millis = 100;
/** How long a server stays out of service after a failed health check. */
const REST: Millis = 5000;
const MEASURED: Millis = 10_000;

/** Health checks wait in the same queue as ordinary requests. */
function runServer(env: Env<WebServer>): void {
  env.rpc.handle('Ping', () => 'healthy');
  env.rpc.handle('Ask', async () => {
    await env.work(WORK);
    return 'answer';
  });
}

type CheckPolicy = {
  readonly deadline: Millis;
  /** The maximum number of servers that can be out of service at once. */
  readonly maxOut: number;
};

/** Takes a server out of service for a while if its health check times out. */
async function checkServer(
  { rpc, sleep }: Env<WebServer>,
  server: NodeId,
  out: Set<NodeId>,
  { deadline, maxOut }: CheckPolicy,
): Promise<void> {
  for (;;) {
    await sleep(INTERVAL);
    const isHealthy = await rpc.call(server, 'Ping', null, { timeout: deadline });
    if (isHealthy || out.size >= maxOut) continue;
    out.add(server);
    await sleep(REST);
    out.delete(server);
  }
}

/** Sends `perSecond` requests a second, and returns how many are answered per second. */
async function measureAnswers(
  story: ShardStory,
  perSecond: number,
  policy: CheckPolicy,
): Promise<number> {
  let answered = 0;
  for (const server of SERVERS) startProgram(story, server, runServer);
  startProgram(story, 'balancer', (env: Env<WebServer>) => {
    const out = new Set<NodeId>();
    for (const server of SERVERS)
      env.spawn(`check ${server}`, () => checkServer(env, server, out, policy));
    const passRequest = async (request: number): Promise<void> => {
      const inService = SERVERS.filter((server) => !out.has(server));
      const server = inService[Math.floor(env.random() * inService.length)];
      if (server && (await env.rpc.call(server, 'Ask', request, { timeout: PATIENCE }))) answered++;
    };
    env.spawn('requests come', async () => {
      for (let request = 0; ; request++) {
        env.spawn('pass a request', () => passRequest(request));
        await env.sleep(1000 / perSecond);
      }
    });
  });
  await story.sleep(MEASURED);
  return (answered * 1000) / MEASURED;
}

const healthCheck = defineExperiment<ShardStory>({
  id: 'health-check',
  opening:
    'Each of four web servers can answer 100 requests a second. A load balancer checks each of ' +
    'them twice a second. A server that does not answer a check within 100 ms gets no requests ' +
    'for the next five seconds.',
  question:
    'Users send 340 requests a second. How many of them are answered without these checks, and ' +
    'how many with them?',
  choices: ['About 340, and about 340', 'About 200, and about 340', 'About 340, and about 200'],
  correct: 'About 340, and about 200',
  answer:
    'No server had failed. One had a short queue, so it answered a health check late and was ' +
    'taken out of service. That overloaded the other three, so they were late too. A second ' +
    'later, no server was left in service.',
  dial: { name: 'deadline of a check in ms', values: [50, 100, 200, 500], value: DEADLINE },
  curves: ['no checks', 'checks', 'at most one out'],
  async measure(runStory, deadline = DEADLINE) {
    const rows = [['requests/s', 'no checks', 'checks', 'at most one out']];
    for (const load of [200, 300, 320, 340, 360, 380]) {
      const row = [String(load)];
      for (const maxOut of [0, SERVERS.length, 1])
        await runStory(async (story) => {
          row.push((await measureAnswers(story, load, { deadline, maxOut })).toFixed());
        });
      rows.push(row);
    }
    return rows;
  },
});

export const healthChecks: readonly Experiment[] = [healthCheck];
