import {
  defineScenario,
  healAndConverge,
  setUpReplicas,
  untilConverged,
  endOneOfTwins,
} from '#kit/lab6';
import { isNthSeed, splitTexts } from '#kit/wide';

export default defineScenario({
  steps: ['B2'],
  points: 4,
  title: 'a register keeps the values of two concurrent puts until a third put replaces them.',
  note: '26-merging#siblings',
  shape: 'story',
  witnesses: { siblings: 'a register showed two values' },
  async run(story) {
    const { nemesis } = story;
    const [a, b, c] = await setUpReplicas(story);
    const isolation = nemesis.isolate(a);
    // One side writes more often, so that a counter of versions cannot pass for an order.
    for (const colour of ['pink', 'red']) await story.put(a, 'colour', colour);
    await story.put(b, 'colour', 'blue');
    for (const node of [a, b]) await story.put(node, 'size', 'large');
    isolation.end();
    await untilConverged(story);
    const found = await story.read(c, 'colour');
    story.witness('siblings', Array.isArray(found) && found.length === 2);
    nemesis.isolate(a);
    await story.put(c, 'colour', 'violet');
    await story.put(c, 'size', 'small');
    // A put of the value that a register has is a new write, which the other put has not seen.
    await story.put(a, 'size', 'large');
    await story.readEverywhere();
    await healAndConverge(story);
    await endOneOfTwins(story, 'put');
    if (!isNthSeed(story, 2)) return;
    // Each two of these puts read the same if key and value are joined.
    for (const pair of splitTexts().flat()) await story.put(a, ...pair);
  },
});
