import {
  defineScenario,
  healAndConverge,
  setUpReplicas,
  untilConverged,
  endBothTwins,
  endOneOfTwins,
} from '#kit/lab6';
import { splitTexts } from '#kit/wide';

const CASES = {
  similarPuts: { seeds: [2], every: 10, name: 'different puts look equal when joined' },
  unusualKeys: { seeds: [3], every: 10, name: 'registers have keys such as __proto__' },
  bothTwins: { seeds: [4], every: 10, name: 'two equal puts are replaced separately' },
};

export default defineScenario({
  steps: ['B2'],
  points: 4,
  title: 'each register keeps its own concurrent puts until a later put replaces them.',
  note: '26-merging#registers-and-siblings',
  shape: 'story',
  cases: CASES,
  witnesses: { siblings: 'a register showed two values' },
  async run(story) {
    if (story.isCase(CASES.bothTwins)) return endBothTwins(story, 'put');
    const { nemesis } = story;
    const [a, b, c] = await setUpReplicas(story);
    const isolation = nemesis.isolate(a);
    // One side writes twice, to catch programs that let the higher version number win.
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
    // Putting the current value again is a new write, so it must survive the concurrent put.
    await story.put(a, 'size', 'large');
    await story.readEverywhere();
    await healAndConverge(story);
    await endOneOfTwins(story, 'put');
    if (story.isCase(CASES.unusualKeys))
      for (const text of ['', 'constructor', '__proto__']) await story.put(a, text, text);
    if (!story.isCase(CASES.similarPuts)) return;
    // These puts collide in pairs if a program concatenates key and value.
    for (const pair of splitTexts().flat()) await story.put(a, ...pair);
  },
});
