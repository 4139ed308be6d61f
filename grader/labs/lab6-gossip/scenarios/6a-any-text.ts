import { defineScenario, setUpReplicas } from '#kit/lab6';
import { AWKWARD_KEYS, drawKeys, splitTexts } from '#kit/wide';

const CASES = {
  similarAdds: { seeds: [2], every: 10, name: 'different adds look equal when joined' },
};

export default defineScenario({
  steps: ['A1'],
  points: 2,
  title: 'any string can be a key or an item, and an item added twice is listed once.',
  note: '25-gossip#version-vectors',
  shape: 'story',
  cases: CASES,
  witnesses: { added: 'all adds were confirmed' },
  async run(story) {
    const { dice } = story;
    const replicas = await setUpReplicas(story);
    // Keys and items share a pool of strings, to cause collisions if a program concatenates them.
    const texts = dice.shuffled(AWKWARD_KEYS).filter((_, i) => i % 2 === 0);
    const keys = [...drawKeys(dice, 8, { maxLength: 200 }), '__proto__', 'constructor', ''];
    const separator = dice.pick([' ', ',', ':', '/', '|', '-', '']);
    const adds = [
      ...keys.map((key) => [key, dice.pick(texts)] as const),
      ...[...texts, '__proto__', '', 'tea', 'tea'].map((text) => ['basket', text] as const),
      ...['x', 'y'].map((end) => ['notes', end.padStart(200, 'v')] as const),
      [`x${separator}y`, 'z'],
      ['x', `y${separator}z`],
      ...(story.isCase(CASES.similarAdds) ? splitTexts().flat() : []),
    ] as const;
    let confirmed = 0;
    for (const [key, value] of adds) {
      const node = dice.pick(replicas);
      await story.read(node, key);
      if ((await story.add(node, key, value)) === 'done') confirmed++;
    }
    story.witness('added', confirmed === adds.length);
  },
});
