/** Experiments for note 25: the trade-offs of batching and routing, on a lossless network. */
import type { Millis } from '#harness';
import { defineExperiment, type Experiment } from '#kit';
import type { GossipStory } from '#kit/lab6';
import { ONE_WAY_LATENCY, type Program } from './define.ts';

const REPLICAS = 25;
const LATENCY: Millis = 100;
const WRITES = 200;
const WRITE_EVERY: Millis = 20;

/** Returns the indexes of the replicas to which `me` forwards a write received from `from`. */
type Route = (me: number, from: number) => readonly number[];

const ALL = Array.from({ length: REPLICAS }, (_, i) => i);

const direct: Route = (me, from) => (from === me ? ALL.filter((i) => i !== me) : []);

/** Routes along a tree with `children` children per replica. With 24, the root is a hub. */
function createTree(children: number): Route {
  const parentOf = (i: number): number => Math.floor((i - 1) / children);
  return (me, from) => ALL.filter((i) => i !== from && (i === parentOf(me) || parentOf(i) === me));
}

/** Batches writes per destination, and sends each batch `period` ms after its first write. */
const createBatcher =
  (route: Route, period: Millis, onArrival: (item: string) => void): Program =>
  (env, replicas) => {
    const me = replicas.indexOf(env.id);
    const outbox = new Map<number, string[]>();
    async function sendBatch(to: number): Promise<void> {
      await env.sleep(period);
      env.net.send(replicas[to] ?? '', outbox.get(to) ?? []);
      outbox.delete(to);
    }
    function take(item: string, from: number): void {
      onArrival(item);
      for (const to of route(me, from)) {
        if (!outbox.has(to)) env.spawn('batch', () => sendBatch(to));
        outbox.set(to, [...(outbox.get(to) ?? []), item]);
      }
    }
    env.net.receive((items, from) => {
      for (const item of items as readonly string[]) take(item, replicas.indexOf(from));
    });
    return {
      read: () => ({ found: [], token: null }),
      write(change) {
        take(change.key, me);
        return { token: null };
      },
    };
  };

async function measureCosts(story: GossipStory, route: Route, period: Millis) {
  const arrivals = new Map<string, Millis[]>();
  const onArrival = (item: string): void =>
    void arrivals.set(item, [...(arrivals.get(item) ?? []), story.now()]);
  let messages = 0;
  story.on('send', () => messages++);
  story.nemesis.delay({}, LATENCY - ONE_WAY_LATENCY);
  story.startReplicas(REPLICAS, { program: createBatcher(route, period, onArrival) });
  for (let i = 0; i < WRITES; i++) {
    await story.add(story.dice.pick(story.replicas), `cart ${i}`, 'tea');
    await story.sleep(WRITE_EVERY);
  }
  await story.sleep(10 * (period + LATENCY));
  const delays = [...arrivals.values()].map((times) => Math.max(...times) - Math.min(...times));
  const median = delays.toSorted((a, b) => a - b)[WRITES / 2] ?? 0;
  return { messages: (messages / WRITES).toFixed(1), delay: median.toFixed(0) };
}

const LOAD =
  `${REPLICAS} replicas get a total of ${1000 / WRITE_EVERY} writes per second. ` +
  `A message takes ${LATENCY} ms. A write's delay is the time until the last replica has it.`;
const [MESSAGES, DELAY] = ['messages per write', 'median delay (ms)'];

const batches = defineExperiment<GossipStory>({
  id: 'batches',
  opening:
    `${LOAD} A replica holds each new write for a while, then sends it to all others along with ` +
    'any writes that arrived in the meantime.',
  question: 'Without batching, a write costs 24 messages. What wait cuts that to about 12?',
  choices: ['50 ms', '500 ms', '5 seconds'],
  correct: '500 ms',
  answer:
    'About 500 ms. To halve the number of messages, a batch must hold two writes, and each ' +
    'replica gets only two writes per second.',
  curves: [MESSAGES],
  async measure(runStory) {
    const rows = [[DELAY, MESSAGES, 'waits (ms)']];
    for (const period of [0, 100, 250, 500, 1000, 2000])
      await runStory(async (story) => {
        const { messages, delay } = await measureCosts(story, direct, period);
        rows.push([delay, messages, String(period)]);
      });
    return rows;
  },
});

const ROUTES: Readonly<Record<string, Route>> = {
  'directly to all': direct,
  'through a hub': createTree(REPLICAS - 1),
  'a tree, 4 children': createTree(4),
  'a tree, 2 children': createTree(2),
};
const PERIOD: Millis = 100;

const routes = defineExperiment<GossipStory>({
  id: 'routes',
  opening: `${LOAD} Each replica on a route batches writes for ${PERIOD} ms.`,
  question: 'Which route needs far fewer messages than sending directly, and is still fast?',
  choices: ['None: extra hops need more messages', 'The hub', 'The tree with 2 children'],
  correct: 'The hub',
  answer:
    'The hub. All writes pass through it, so its batches are full, and no write needs more than ' +
    'two hops. A deeper tree spreads the work over more replicas, but each hop adds a wait.',
  dial: { name: 'ms that a write waits', values: [0, 50, PERIOD, 200, 400], value: PERIOD },
  async measure(runStory, period = PERIOD) {
    const rows = [['route', MESSAGES, DELAY]];
    for (const [name, route] of Object.entries(ROUTES))
      await runStory(async (story) => {
        const { messages, delay } = await measureCosts(story, route, period);
        rows.push([name, messages, delay]);
      });
    return rows;
  },
});

export const costs: readonly Experiment[] = [batches, routes];
