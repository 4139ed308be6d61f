import { defineScenario, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['C1'],
  points: 5,
  title: 'a session that moves to a stale replica never reads an older value than before.',
  note: '26-merging#tokens',
  shape: 'story',
  witnesses: { stale: 'a session moved to a replica that still showed a removed item' },
  async run(story) {
    const [a, b, c] = await setUpReplicas(story);
    await story.add(a, 'basket', 'tea');
    await story.untilShownEverywhere('basket', 'tea');
    story.nemesis.isolate(b);
    await story.remove(a, 'basket', 'tea');
    await story.read(a, 'basket', 'alice');
    story.witness('stale', await story.isShown(b, 'basket', 'tea'));
    await story.read(b, 'basket', 'alice');
    // These sessions already have tokens when they read a write that came from another replica.
    await story.read(c, 'wishes', 'bob');
    await story.add(c, 'notes', 'hello', 'carol');
    await story.add(a, 'wishes', 'jam');
    await story.untilShown(c, 'wishes', 'jam');
    await story.read(c, 'wishes', 'bob');
    await story.read(b, 'wishes', 'bob');
    await story.read(c, 'wishes', 'carol');
    await story.read(b, 'wishes', 'carol');
  },
});
