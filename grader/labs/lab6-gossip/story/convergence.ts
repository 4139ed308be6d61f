/** Helpers that read from the replicas, so that the rules can check for convergence. */
import type { NodeId } from '#harness';
import { PATIENCE, type GossipStory, type ReadResult } from './gossip-story.ts';

/** With many replicas, reading every key everywhere would dominate the grading time. */
const MAX_READS = 200;

const normalize = (found: ReadResult): string =>
  JSON.stringify(typeof found === 'object' ? [...new Set(found)].toSorted() : found);

/**
 * Reads every key on these replicas, and returns whether they agree. With more than five replicas
 * and many keys, each of the older keys is read on only a few replicas.
 */
export async function compareReplicas(
  story: GossipStory,
  nodes: readonly NodeId[],
): Promise<boolean> {
  const { queries } = story;
  const sampleSize = Math.max(2, Math.floor(MAX_READS / queries.length));
  let isEqual = true;
  for (const [i, query] of queries.entries()) {
    const isSampled = nodes.length > 5 && i < queries.length - 1;
    const readers = isSampled ? nodes.filter((_, j) => (i + j) % nodes.length < sampleSize) : nodes;
    const results = await Promise.all(readers.map((node) => story.read(node, query)));
    isEqual &&= new Set(results.map(normalize)).size <= 1;
  }
  return isEqual;
}

/**
 * Like `story.waitAndRead`, but returns as soon as the replicas agree, unless they may agree on a
 * wrong result. Otherwise the last reads come late enough for the rules to require every write.
 * @param nodes connected replicas; by default, all that are running
 */
export async function untilConverged(
  story: GossipStory,
  nodes: readonly NodeId[] = story.replicas.filter((node) => story.isUp(node)),
): Promise<void> {
  for (const ms of [0, 300, 1500, 3000, PATIENCE - 3000]) {
    await story.sleep(ms);
    if ((await compareReplicas(story, nodes)) && !story.mayAgreeWrongly) return;
  }
}

/**
 * Ends all faults and waits for writes to spread. If the scenario has a final check, this returns
 * early once reads show that the replicas agree on the right result. Otherwise, it waits the
 * full 30 s.
 */
export async function healAndConverge(story: GossipStory): Promise<void> {
  if (!story.hasFinalCheck || story.mayAgreeWrongly) return story.healAndRead();
  story.nemesis.endAllFaults();
  await untilConverged(story);
}
