/** The fault-free scenarios of step 1. */
import { MAX_TEXT } from '../../../../labs/lab7-project/types.ts';
import { isCaseOfSeed, type Case } from '../../../kit/cases.ts';
import {
  drawKeys,
  drawText,
  OVER_128,
  seedNumber,
  splitTexts,
  waitWhileProgressing,
} from '../../../kit/wide/index.ts';
import type { Client } from './client.ts';
import { SLOW_NETWORK } from './project-story.ts';
import { varyServerCount } from './setup.ts';

const MEASURED_CALLS = 20;

/** Measures the messages and latency per call, by calling each of five servers in turn. */
export async function measureCalls(client: Client): Promise<void> {
  const { story, workload } = client;
  const servers = await client.startServers(5);
  story.world.declareCalm();
  await client.write(servers[0], 'first');
  await story.sleep(100);
  let [messages, delay] = [0, 0];
  story.on('send', ({ node, to }) => (messages += node === to ? 0 : 1));
  for (let i = 0; i < MEASURED_CALLS; i++) {
    const [node = '', began] = [servers[i % servers.length], story.now()];
    // Consensus needs a new key for each call, because only the first proposal decides anything.
    const key = `k${workload === 'consensus' ? i : Math.floor(i / 2)}`;
    await (i % 2 === 0 ? client.write(node, key) : client.read(node, key));
    delay += story.now() - began;
  }
  await story.sleep(25);
  story.measure('messages', messages / MEASURED_CALLS);
  story.measure('delay', delay / MEASURED_CALLS);
  if (!story.hasFinalCheck) await client.readAt(servers, 'k0');
}

async function writeAwkwardTexts(client: Client): Promise<void> {
  const { story } = client;
  const { dice, servers } = story;
  const limits = { maxLength: MAX_TEXT };
  const keys = drawKeys(dice, 8, limits);
  await client.readAt([dice.pick(servers)], dice.pick(keys));
  for (const key of keys) {
    const texts = [key === keys[0] ? '' : drawText(dice, limits), drawText(dice, limits)];
    await Promise.all(
      texts.slice(0, dice.integer(1, 2)).map(async (text, i) => {
        await story.sleep(i * dice.between(0, 12));
        await client.write(dice.pick(servers), key, text);
      }),
    );
  }
  if (!story.hasFinalCheck) for (const key of keys) await client.read(dice.pick(servers), key);
}

async function writeSplitTexts(client: Client): Promise<void> {
  const { dice, servers } = client.story;
  const pairs = splitTexts().flat();
  for (const [key, value] of pairs) await client.write(dice.pick(servers), key, value);
  if (!client.story.hasFinalCheck)
    for (const [key] of pairs) await client.read(dice.pick(servers), key);
}

/** Catches version numbers that are compared as strings, where "9" > "10" and "99" > "100". */
async function writeOftenToOneKey(client: Client): Promise<void> {
  const { dice, servers } = client.story;
  for (let i = 1; i <= OVER_128; i++) {
    await client.write(dice.pick(servers), 'x');
    if (i % 10 === 0) await client.read(dice.pick(servers), 'x');
  }
}

/**
 * Makes many concurrent calls. A correct program may need a long time for this many, so the
 * deadline starts only once answers stop arriving.
 */
async function openManyCalls(client: Client): Promise<void> {
  const { story } = client;
  const { dice, servers } = story;
  for (const call of ['write', 'read'] as const) {
    const [node, goal] = [dice.pick(servers), story.answers + OVER_128];
    for (let i = 0; i < OVER_128; i++) void client[call](node, `k${i}`);
    const isDone = (): boolean => story.answers >= goal;
    await waitWhileProgressing(story, { progress: () => story.answers, isDone, lull: 10_000 });
  }
  await story.heal();
}

async function overlapOnSlowNetwork(client: Client): Promise<void> {
  const { dice, servers, world } = client.story;
  world.setDials(SLOW_NETWORK);
  await Promise.all(servers.slice(0, 3).map((node) => client.write(node, 'x')));
  await client.readAt(dice.shuffled(servers), 'x');
}

export const LIMIT_CASES = {
  splitTexts: { seeds: [2], every: 20, name: 'different writes look equal when joined' },
  oneKey: { seeds: [3], every: 20, name: 'one key is written over a hundred times' },
  manyCalls: { seeds: [4], every: 20, name: 'over a hundred calls are open at once' },
  slowNetwork: { seeds: [5], every: 20, name: 'writes overlap on a slow network' },
};

const LIMIT_WORLDS: readonly (readonly [Case, (client: Client) => Promise<void>])[] = [
  [LIMIT_CASES.splitTexts, writeSplitTexts],
  [LIMIT_CASES.oneKey, writeOftenToOneKey],
  [LIMIT_CASES.manyCalls, openManyCalls],
  [LIMIT_CASES.slowNetwork, overlapOnSlowNetwork],
];

/** Writes edge-case strings, unless the seed's case tests a different limit of the contract. */
export async function useAnyText(client: Client): Promise<void> {
  const { story } = client;
  const run =
    LIMIT_WORLDS.find(([one]) => isCaseOfSeed(one, seedNumber(story)))?.[1] ?? writeAwkwardTexts;
  const count = run === writeAwkwardTexts ? varyServerCount(story) : 3;
  await client.startServers(run === overlapOnSlowNetwork ? 5 : count);
  if (run !== openManyCalls) story.world.declareCalm();
  await run(client);
}
