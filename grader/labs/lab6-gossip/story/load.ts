/** Runs the workload for parts D and E, and measures its traffic and delays. */
import type { LinkDials, Millis, NodeId } from '#harness';
import type { Costs } from '../../../kit/costs.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { CostMeter, COUNT_BEGINS, COUNT_ENDS, type GossipCosts } from '../rules/cost-meter.ts';
import type { GossipStory } from './gossip-story.ts';

export const DISTANT_LINK: LinkDials = {
  latency: { kind: 'constant', value: 100 },
  loss: 0,
  duplication: 0,
};

const COST_TITLES = {
  messages: { title: 'messages per write' },
  bytes: { title: 'bytes per write' },
  median: { title: 'median delay', unit: 'ms' },
  longest: { title: 'longest delay', unit: 'ms' },
} as const satisfies Costs;

/** Builds a scenario's cost limits. The report shows each cost that has a reference value. */
export function limitCosts(
  limits: GossipCosts,
  references: GossipCosts,
): Pick<Scenario, 'options' | 'costs'> {
  const names = Object.keys(references) as (keyof GossipCosts)[];
  const costs = names.map((name) => {
    const [limit, reference] = [limits[name], references[name]];
    return [name, { ...COST_TITLES[name], ...(limit !== undefined && { limit }), reference }];
  });
  return { options: { limits }, costs: Object.fromEntries(costs) as Costs };
}

export type CostCount = {
  /** Counts the messages and bytes sent while `act` runs. */
  countTraffic(act: () => Promise<void>): Promise<void>;
  /** Adds the costs measured so far to the report, and returns them. */
  report(): GossipCosts;
};

/** Starts measuring costs. Call this before starting the replicas. */
export function measureCosts(story: GossipStory): CostCount {
  const meter = new CostMeter();
  story.world.observe((event) => meter.observe(event));
  return {
    async countTraffic(act) {
      story.note(COUNT_BEGINS);
      await act();
      story.note(COUNT_ENDS);
    },
    report() {
      for (const [name, value] of Object.entries(meter.costs)) story.measure(name, value);
      return meter.costs;
    },
  };
}

type LoadOptions = {
  /** The number of replicas. The default and maximum is 25. */
  readonly replicas?: number;
  /**
   * Whether to inject faults. First, one replica is isolated for a second and restarted. Then,
   * after a fifth of the adds, the replica that is sending the most bytes crashes permanently.
   */
  readonly crashesBusiest?: boolean;
} & Parameters<GossipStory['startReplicas']>[1];

const ADDS = 500;
const TIMED_ADDS = 50;
const CRASH_BEFORE_ADD = 100;
const CARTS = 100;
const ADD_INTERVAL: Millis = 20;
/**
 * How long to idle before the first add and after the last one. Traffic is counted during the
 * second pause, but not the first.
 */
const PAUSE: Millis = 2000;

type Item = { readonly node: NodeId; readonly key: string; readonly value: string };

async function crashBusiest(story: GossipStory, add: (item: Item) => Promise<void>): Promise<void> {
  const { dice, nemesis, replicas, world } = story;
  const crashTime = story.now() + CRASH_BEFORE_ADD * ADD_INTERVAL - 1;
  // A program may use a different protocol in large clusters, so retest repair and persistence.
  const victim = dice.pick(replicas);
  const isolation = nemesis.isolate(victim);
  await add({ node: victim, key: 'cart1', value: 'item-made-apart' });
  await story.restart(victim);
  await story.read(victim, 'cart1');
  await story.sleep(1000);
  isolation.end();
  await story.sleep(500);
  const sentBy = (node: NodeId): number => world.network.trafficBySender.get(node)?.bytes ?? 0;
  const before = new Map(replicas.map((node) => [node, sentBy(node)]));
  await story.sleep(Math.max(0, crashTime - story.now()));
  const bytesOf = (node: NodeId): number => sentBy(node) - (before.get(node) ?? 0);
  const node = replicas.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
  // The final check ends the nemesis's faults, so bypass the nemesis to keep this replica down.
  (story.hasFinalCheck ? world : nemesis).beginFault({ kind: 'crash', node });
}

/** Waits for every add to spread, so that a program can't drop or delay the untimed ones. */
async function awaitAll(story: GossipStory, items: readonly Item[]): Promise<void> {
  const since = story.now();
  const carts = new Map<string, string[]>();
  for (const { node, key, value } of items)
    if (story.isUp(node)) carts.set(key, [...(carts.get(key) ?? []), value]);
  const awaitOn = async (node: NodeId): Promise<void> => {
    for (const [key, values] of carts) {
      const isComplete = async (): Promise<boolean> => {
        const found = await story.read(node, key);
        return Array.isArray(found) && values.every((value) => found.includes(value));
      };
      await story.poll(isComplete, since);
    }
  };
  await Promise.all(story.replicas.filter((node) => story.isUp(node)).map(awaitOn));
}

/** Starts the replicas, makes 500 adds in 10 s, and times how long 50 of them take to spread. */
export async function runLoad(story: GossipStory, options: LoadOptions = {}): Promise<GossipCosts> {
  const { replicas = 25, crashesBusiest = false } = options;
  const { dice } = story;
  const count = measureCosts(story);
  story.startReplicas(replicas, options);
  await story.sleep(PAUSE);
  const starting = Math.max(...story.replicas.map((node) => story.busyFor(node)));
  if (starting > ADD_INTERVAL) await story.sleep(starting + PAUSE);
  const firstTimed = crashesBusiest ? CRASH_BEFORE_ADD : 0;
  const numbers = Array.from({ length: ADDS }, (_, i) => i);
  const timed = new Set(dice.shuffled(numbers.filter((i) => i >= firstTimed)).slice(0, TIMED_ADDS));
  const items: Item[] = [];
  let open = 0;
  const follow = async (item: Item, isTimed = false): Promise<void> => {
    const { node, key, value } = item;
    open++;
    const result = await story.write(node, { kind: 'add', key, value }, undefined, isTimed);
    open--;
    if (result !== 'done') return;
    items.push(item);
    if (isTimed) await story.untilShownEverywhere(key, value);
  };
  const followed: Promise<void>[] = [];
  await count.countTraffic(async () => {
    if (crashesBusiest) followed.push(crashBusiest(story, follow));
    for (const i of numbers) {
      const node = dice.pick(story.replicas.filter((one) => story.isUp(one)));
      const item = {
        node,
        key: `cart${dice.integer(1, CARTS)}`,
        value: `item-${dice.integer(1e10, 9e10)}`,
      };
      followed.push(follow(item, timed.has(i)));
      await story.sleep(ADD_INTERVAL);
    }
    // Wait for slow adds, so that their traffic is counted too.
    while (open > 0) await story.sleep(ADD_INTERVAL);
    await story.sleep(PAUSE);
  });
  count.report();
  await Promise.all([...followed, awaitAll(story, items)]);
  return count.report();
}
