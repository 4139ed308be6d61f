import { defineScenario, healAndConverge, setUpReplicas } from '#kit/lab6';

const CASES = {
  onePeer: { seeds: [1], every: 3, name: 'only one of four peers is up' },
  multibyte: { seeds: [2], every: 3, name: 'each character takes three bytes' },
  escaped: { seeds: [3], every: 3, name: 'each character takes six bytes as JSON' },
  burst: { seeds: [3], every: 10, name: 'sixty of the largest writes come at once' },
};

export default defineScenario({
  steps: ['D1', 'D2'],
  points: 3,
  title: 'a replica catches up on more writes than fit in one datagram.',
  note: '25-gossip#sending-deltas',
  shape: 'story',
  cases: CASES,
  witnesses: { back: 'the replica showed the last add that it had missed' },
  seeds: 3,
  async run(story) {
    // With only one of its four peers up, a replica gets the fewest chances to catch up.
    const hasOnePeer = story.isCase(CASES.onePeer);
    const [a, b, ...others] = await setUpReplicas(story, {
      allowsBacklog: false,
      ...(hasOnePeer && { replicas: 5 }),
    });
    // Bypass the nemesis, so that these replicas stay down when its faults end.
    if (hasOnePeer) for (const node of others) story.world.beginFault({ kind: 'crash', node });
    story.nemesis.isolate(a);
    let filler = '.';
    if (story.isCase(CASES.multibyte)) filler = '\u8a9e';
    if (story.isCase(CASES.escaped)) filler = '\u0001';
    const item = (i: number): string => `item${i}`.padEnd(200, filler);
    for (let i = 1; i <= 400; i++) {
      // A burst of the largest possible writes overflows a reply or a batch that holds too many.
      const isInBurst = story.isCase(CASES.burst) && i <= 60;
      await story.add(b, isInBurst ? 'cart'.padEnd(200, filler) : `cart${i % 40}`, item(i));
      if (!isInBurst) await story.sleep(10);
    }
    await story.sleep(5000);
    await story.restart(b);
    await healAndConverge(story);
    story.witness('back', await story.isShown(a, 'cart0', item(400)));
  },
});
