import { configNumber } from './map-tracker.ts';
import type { ShardStory } from './shard-story.ts';

/** Marks `witness` as reached when two writes propose different values for one configuration. */
export function watchRivals(story: ShardStory, witness: string): void {
  const texts = new Map<string, string>();
  story.onApplied(({ operation }) => {
    if (operation.op === 'get' || configNumber(operation.key) === undefined) return;
    const { key, value } = operation;
    story.witness(witness, value !== (texts.get(key) ?? value));
    texts.set(key, value ?? '');
  });
}
