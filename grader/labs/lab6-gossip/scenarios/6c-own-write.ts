import { defineScenario, setUpReplicas } from '#kit/lab6';

const CASES = {
  restart: { seeds: [2], every: 2, name: 'the stale replica restarts' },
  oldToken: { seeds: [3], every: 3, name: 'the token is at least 40 seconds old' },
};

export default defineScenario({
  steps: ['C1'],
  points: 5,
  title: 'a session that moves across a partition either reads its own write or is told to wait.',
  note: '26-merging#session-tokens',
  shape: 'story',
  cases: CASES,
  witnesses: { stale: 'a session moved to a replica that lacked its write' },
  async run(story) {
    const { dice, nemesis } = story;
    const [a, b] = await setUpReplicas(story);
    await story.sleep(5000);
    const isLongSilent = story.isCase(CASES.oldToken);
    if (isLongSilent) {
      await story.add(a, 'signs', 'heard');
      await story.untilShown(b, 'signs', 'heard');
    }
    nemesis.isolate(a);
    await story.put(a, 'colour', 'mine', 'alice');
    await story.increment(a, 'likes', 1, 'bob');
    // The guarantee must hold no matter how old the token is or how long its replica is silent.
    await story.sleep(isLongSilent ? dice.between(40_000, 400_000) : 0);
    // Give b more writes than the sessions have seen, to catch tokens that are just a count.
    for (const item of ['tea', 'jam', 'egg']) await story.add(b, 'basket', item);
    if (story.isCase(CASES.restart)) await story.restart(b);
    // We don't require `not-yet` from b, because a program may put the write itself in the token.
    const isStale = !(await story.isShown(b, 'colour', 'mine'));
    await story.read(b, 'colour', 'alice');
    // If b serves other calls in between, the new token must still cover the earlier write.
    await story.add(b, 'basket', 'oil', 'alice');
    await story.read(b, 'basket', 'alice');
    await story.read(b, 'colour', 'alice');
    await story.increment(b, 'likes', 10, 'bob');
    await story.read(b, 'likes', 'bob');
    story.witness('stale', isStale);
  },
});
