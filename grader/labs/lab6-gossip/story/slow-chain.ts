/** The slowest conditions under which writes must still spread within 30 s. */
import type { LinkDials, NodeId } from '#harness';
import { beginSlowCalm } from '../../../kit/wide/index.ts';
import { SPREAD_TIME } from '../../../../labs/lab6-gossip/types.ts';
import type { GossipStory } from './gossip-story.ts';
import { DISTANT_LINK } from './load.ts';

const UNEVEN_LINK: LinkDials = { ...DISTANT_LINK, latency: { kind: 'uniform', min: 0, max: 100 } };

/**
 * Ends the story's faults, lets each replica in `chain` reach only its neighbors, and waits for the
 * deadline. Messages take up to 100 ms. The other replicas are either down or partitioned off.
 */
export async function waitInSlowChain(story: GossipStory, chain: readonly NodeId[]): Promise<void> {
  const others = story.replicas.filter((node) => !chain.includes(node));
  beginSlowCalm(story, story.vary('latency', [DISTANT_LINK, UNEVEN_LINK]));
  for (const [i, node] of chain.slice(0, -2).entries()) story.partition([node], chain.slice(i + 2));
  if (story.vary('others are down', [true, true, false]))
    for (const node of others) story.nemesis.crash(node);
  else if (others.length > 0) story.partition(chain, others);
  await story.sleep(SPREAD_TIME + 1);
}
