/** Picks, by seed, the extremes of the ranges in which the assignment's time limits apply. */
import { reliableLink, type LinkDials, type NodeId } from '#harness';
import type { RaftStory } from './raft-story.ts';

/** A calm network, and how many entries a server may be missing on it. */
export type CalmNetwork = { readonly link: LinkDials; readonly backlog: number };

const createNetwork = (min: number, max: number): CalmNetwork => ({
  link: { ...reliableLink, latency: { kind: 'uniform', min, max } },
  backlog: max <= 10 ? 800 : 100,
});

/** Picks a fast network, on which a round trip takes at most 20 ms. */
export const varyFastNetwork = (story: RaftStory): CalmNetwork =>
  story.vary('network', [createNetwork(10, 10), createNetwork(0.1, 10), createNetwork(0.1, 0.1)]);

/** Picks any allowed network. With a steady 25 or 50 ms, replies coincide with heartbeats. */
export const varyNetwork = (story: RaftStory): CalmNetwork =>
  story.vary('network', [
    createNetwork(50, 50),
    createNetwork(10, 10),
    createNetwork(0.1, 50),
    createNetwork(25, 25),
    createNetwork(40, 50),
  ]);

/** Picks a cluster size from two to seven. */
export const varyAnySize = (story: RaftStory): number => story.vary('servers', [7, 3, 4, 2, 6, 5]);

/** Picks the largest group that a majority of `servers` can do without, sparing `needed`. */
export function pickMinority(
  { dice }: RaftStory,
  servers: readonly NodeId[],
  needed: readonly NodeId[] = [],
): NodeId[] {
  const others = dice.shuffled(servers.filter((id) => !needed.includes(id)));
  return others.slice(0, Math.floor((servers.length - 1) / 2));
}

/** Proposes `count` commands at the same instant. */
export async function proposeBurst(story: RaftStory, at: NodeId, count: number): Promise<void> {
  await Promise.all(Array.from({ length: count }, () => story.propose(at)));
}
