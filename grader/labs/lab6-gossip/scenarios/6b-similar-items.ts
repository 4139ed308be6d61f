import { defineScenario, healAndConverge, setUpReplicas, type GossipStory } from '#kit/lab6';
import { drawKeys, splitTexts } from '#kit/wide';

/** Adds pairs of items that collide if key and item are concatenated, and removes one of each. */
async function removeSplitTexts(story: GossipStory, node: string): Promise<void> {
  for (const [kept, removed] of splitTexts()) {
    for (const pair of [kept, removed]) await story.add(node, ...pair);
    await story.remove(node, ...removed);
    await story.read(node, kept[0]);
  }
}

const CASES = {
  similarAdds: { seeds: [2], every: 10, name: 'different adds look equal when joined' },
};

export default defineScenario({
  steps: ['B3'],
  points: 2,
  title: 'a remove or put supersedes only the right values, even if strings are similar.',
  note: '26-merging#sets-and-tombstones',
  shape: 'story',
  cases: CASES,
  witnesses: { empty: 'the cart was empty after the last remove' },
  seeds: 4,
  async run(story) {
    const { dice } = story;
    const [a, b] = await setUpReplicas(story);
    // With more than nine writes, one write's ID may also be a prefix of another's.
    const texts = dice.shuffled([...new Set(['', '__proto__', ...drawKeys(dice, 24)])]);
    for (const text of texts) {
      await story.add(a, 'basket', text);
      await story.put(a, 'label', text);
      await story.read(a, 'label');
    }
    for (const text of texts) await story.untilShown(b, 'basket', text);
    for (const text of dice.shuffled(texts)) {
      await story.remove(b, 'basket', text);
      await story.read(b, 'basket');
    }
    if (story.isCase(CASES.similarAdds)) await removeSplitTexts(story, a);
    await healAndConverge(story);
    const found = await story.read(a, 'basket');
    story.witness('empty', Array.isArray(found) && found.length === 0);
  },
});
