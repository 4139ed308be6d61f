/** The unscored scenarios, which test the 10 s deadline at the limits of the contract. */
import type { LinkDials, NodeId } from '#harness';
import { FAULTS, MAX_DELAY } from '../../../../labs/lab7-project/types.ts';
import { keepBareMajority } from '../../../kit/bare-majority.ts';
import { OVER_10, OVER_128, OVER_256 } from '../../../kit/wide/index.ts';
import { countSpare } from '../rules/progress-rule.ts';
import type { Client } from './client.ts';
import { SLOW_NETWORK, type ProjectStory } from './project-story.ts';

/** Steady delays keep rivals in lockstep, and random ones reorder their messages. */
const varyLatency = (story: ProjectStory): LinkDials['latency'] =>
  story.vary<LinkDials['latency']>('latency', [
    { kind: 'constant', value: MAX_DELAY },
    SLOW_NETWORK.latency,
    { kind: 'uniform', min: 0, max: MAX_DELAY },
    { kind: 'constant', value: story.dice.between(0, MAX_DELAY) },
  ]);

async function startServers(client: Client): Promise<readonly NodeId[]> {
  const { story } = client;
  const servers = await client.startServers(story.vary('servers', [5, 3, 4]));
  story.world.setDials({ ...SLOW_NETWORK, latency: varyLatency(story) });
  story.world.declareCalm();
  return servers;
}

/**
 * Makes `count` calls, spread over these servers, without waiting in between. Proposals compete for
 * one key. Other writes use several, since concurrent writes to one key are costly to check. Gets
 * have a key of their own, because a read that overlaps a write needs the code of step 2.
 */
async function callAtOnce(client: Client, nodes: readonly NodeId[], count: number): Promise<void> {
  const calls = Array.from({ length: count }, (_, i) => {
    const node = nodes[i % nodes.length] ?? '';
    if (client.workload === 'consensus') return client.write(node, 'x');
    const isRead = client.story.dice.chance(0.3);
    return isRead ? client.read(node, 'old') : client.write(node, `x${Math.floor(i / 10)}`);
  });
  await Promise.all(calls);
}

/** Makes `count` writes on one server, each as soon as the previous one has returned. */
async function callInARow(client: Client, node: NodeId, count: number): Promise<void> {
  for (let i = 0; i < count; i++)
    await client.write(node, client.workload === 'consensus' ? `k${i}` : 'old');
}

/** Many calls compete without faults: all at once, or in a steady stream on every server. */
export async function callInCrowds(client: Client): Promise<void> {
  const servers = await startServers(client);
  const crowd = client.story.vary('crowd', [
    'everywhere',
    'streams',
    'one server',
    'streams',
    'few',
  ]);
  if (crowd === 'streams')
    await Promise.all(servers.map((node) => callInARow(client, node, 2 * OVER_10)));
  else if (crowd === 'few') await callAtOnce(client, servers, OVER_10);
  else {
    const count = client.story.dice.pick([OVER_128, OVER_256]);
    await callAtOnce(client, crowd === 'one server' ? servers.slice(0, 1) : servers, count);
  }
}

/**
 * One server handles a long series of calls. Then all servers restart, or that server is lost, or
 * both, as far as the program's claim allows. The servers that were idle are called next.
 */
export async function callAfterLongHistory(client: Client): Promise<void> {
  const { story } = client;
  const servers = await startServers(client);
  const [busy = '', ...idle] = servers;
  // Each proposal has its own key, which the final check reads, and a run has at most 300 calls.
  await callInARow(client, busy, client.workload === 'consensus' ? 60 : OVER_128);
  const faults = story.vary('faults', ['restart, death', 'death', 'restart', 'isolation', 'none']);
  if (faults.includes('restart') && story.isClaimed('restart'))
    await Promise.all(servers.map((node) => story.restart(node)));
  let left = idle;
  if (faults.includes('death')) {
    if (!story.isClaimed('death')) await story.sleep(5000);
    const survives = FAULTS.filter((fault) => story.isClaimed(fault));
    const dead = servers.slice(0, countSpare({ survives, servers: servers.length }));
    for (const node of dead) story.kill(node);
    left = servers.slice(dead.length);
  }
  story.world.declareCalm();
  const isCutOff =
    faults === 'isolation' && story.isClaimed('death') && story.isClaimed('partition');
  const partition = isCutOff ? keepBareMajority(story, [servers], idle) : undefined;
  const callees = partition?.core ?? left;
  await callAtOnce(client, callees, story.dice.pick([1, callees.length, OVER_128]));
  partition?.end();
}
