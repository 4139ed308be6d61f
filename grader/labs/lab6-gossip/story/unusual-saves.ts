import type { Millis, NodeId } from '#harness';
import { kindOfSave } from '../../../kit/wide/event-kinds.ts';
import { followRun } from '../../../kit/wide/index.ts';
import type { GossipStory } from './gossip-story.ts';

/**
 * Limits the total number of crashes. A program may use a new disk cell for each key or write, and
 * then every save would look like a new kind and trigger a crash.
 */
const MAX_CRASHES = 40;

/**
 * Crashes each replica right after its first two saves of each kind, until faults end. The crash
 * comes before the next save starts, so it interrupts rare operations that need two saves, such as
 * compaction.
 */
export function crashAfterUnusualSaves(story: GossipStory): void {
  const counts = new Map<string, number>();
  const rows = new Map<NodeId, { readonly endedAt: Millis; readonly length: number }>();
  const run = followRun(story);
  let crashes = 0;
  run.on('save', ({ node, at }) => {
    if (rows.get(node)?.endedAt !== at) rows.delete(node);
  });
  run.on('durable', ({ node, at, cells }) => {
    const length = (rows.get(node)?.length ?? 0) + 1;
    rows.set(node, { endedAt: at, length });
    const isDeleting = Object.values(cells).includes(null);
    const form = `${node} ${Math.min(length, 3)} ${isDeleting} ${kindOfSave(cells)}`;
    const count = (counts.get(form) ?? 0) + 1;
    counts.set(form, count);
    if (count <= 2 && crashes++ < MAX_CRASHES) story.nemesis.crash(node, { for: 5 });
  });
}
