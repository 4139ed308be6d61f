import { defineScenario, setUpReplicas, type GossipStory } from '#kit/lab6';

/** A session reads, writes, and moves to a replica that may have received only its write. */
async function followOwnWrite(story: GossipStory): Promise<void> {
  const [a, b, c] = await setUpReplicas(story, { replicas: 3, allowsBacklog: false });
  story.partition([a], [c]);
  const cut = story.partition([b], [c]);
  await story.add(a, 'basket', 'tea');
  await story.untilShown(b, 'basket', 'tea');
  await story.read(b, 'basket', 'alice');
  // Keep c from requesting the add that it has missed.
  story.nemesis.cutOneWay(c, b);
  cut.end();
  await story.add(b, 'wishes', 'jam', 'alice');
  await story.sleep(1000);
  await story.read(c, 'basket', 'alice');
}

const CASES = {
  ownWrite: { seeds: [4], every: 10, name: "a replica may have only the session's own write" },
};

export default defineScenario({
  steps: ['C1'],
  points: 5,
  title: 'a session that moves to a stale replica never reads an older value than before.',
  note: '26-merging#session-tokens',
  shape: 'story',
  cases: CASES,
  witnesses: { stale: 'a session moved to a replica that still showed a removed item' },
  async run(story) {
    if (story.isCase(CASES.ownWrite)) return followOwnWrite(story);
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
