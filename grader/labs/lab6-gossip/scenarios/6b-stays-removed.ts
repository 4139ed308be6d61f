import { defineScenario, setUpReplicas, type GossipStory } from '#kit/lab6';
import { drawDuration, OVER_128 } from '#kit/wide';

async function removeManyAdds(story: GossipStory, node: string): Promise<void> {
  story.note(`One remove supersedes ${OVER_128} adds of the same item.`);
  for (let i = 0; i < OVER_128; i++) await story.add(node, 'basket', 'gum');
  await story.remove(node, 'basket', 'gum');
}

const CASES = {
  longPartition: { seeds: [1], name: 'the stale replica is away for ten minutes' },
  manyAdds: { seeds: [2], every: 10, name: 'one remove supersedes 130 adds' },
};

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'a stale replica or a delayed message brings back no removed or replaced value.',
  note: '26-merging#sets-and-tombstones',
  shape: 'story',
  cases: CASES,
  witnesses: { stale: 'a replica still showed the item after the remove' },
  seeds: 6,
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const [a, b, c] = await setUpReplicas(story);
    const copies = nemesis.holdCopy({});
    for (const item of ['tea', 'egg']) await story.add(a, 'basket', item);
    await story.put(a, 'colour', 'red');
    await story.untilShownEverywhere('basket', 'egg');
    await story.untilShownEverywhere('basket', 'tea');
    await story.untilShownEverywhere('colour', 'red');
    copies.lift();
    const isolation = nemesis.isolate(c);
    await story.remove(b, 'basket', 'tea');
    await story.put(b, 'colour', 'blue');
    await story.add(c, 'basket', 'jam');
    await story.restart(b);
    await story.readEverywhere();
    // Catch programs that discard a tombstone after a timeout, or when the cart becomes empty.
    await story.remove(b, 'basket', 'egg');
    if (story.isCase(CASES.manyAdds)) await removeManyAdds(story, b);
    await story.sleep(
      story.isCase(CASES.longPartition) ? 620_000 : drawDuration(dice, 100, 100_000),
    );
    story.witness('stale', await story.isShown(c, 'basket', 'tea'));
    isolation.end();
    await story.waitAndRead();
    // The final check then releases the duplicates held above, after the removes have spread.
    await story.restart(a);
  },
});
