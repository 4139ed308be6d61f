import type { NodeId, Plain } from '#harness';
import { defineScenario, setUpReplicas, untilConverged, type GossipStory } from '#kit/lab6';

/** Makes many adds while `receiver` is cut off, then delivers its messages in reverse order. */
async function addInReverse(story: GossipStory, writer: NodeId, receiver: NodeId): Promise<void> {
  const messages: Plain[] = [];
  const mute = story.nemesis.drop({ from: receiver });
  const held = story.nemesis.hold({ to: receiver });
  story.on('send', ({ to, message }) => to === receiver && messages.push(message));
  for (let i = 1; i <= 40; i++) {
    await story.add(writer, 'wishes', `w${i}`);
    await story.sleep(150);
  }
  story.note(`The messages to ${receiver} now arrive in reverse order.`);
  for (const next of messages.toReversed()) {
    held.release({ where: (message) => message === next });
    await story.sleep(1);
  }
  mute.lift();
  held.lift();
  held.release();
}

/** Loses the first messages about an add at each end, so that gossip has to cover every link. */
async function addWhileCutOff(story: GossipStory, ends: readonly NodeId[]): Promise<void> {
  story.note('Each end of the chain is cut off during one more add.');
  for (const node of ends) {
    const isolation = story.nemesis.isolate(node);
    await story.add(node, 'basket', `item${story.writeCount}`);
    await story.sleep(10);
    isolation.end();
  }
  await untilConverged(story);
}

const CASES = {
  cutOffEnds: {
    seeds: [2, 3, 4, 5, 6, 7, 8, 9, 10],
    every: 10,
    name: 'the first messages about later adds are lost',
  },
  reversed: {
    seeds: [3],
    every: 3,
    shuffle: 'reversed adds',
    name: 'forty adds arrive in reverse order',
  },
};

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'adds cross a chain of five replicas, even if messages arrive in reverse order.',
  note: '25-gossip#anti-entropy',
  shape: 'story',
  cases: CASES,
  witnesses: { crossed: 'an add reached the other end of the chain' },
  async run(story) {
    const [a, b, c, d, e] = await setUpReplicas(story, { replicas: 5 });
    if (story.isCase(CASES.reversed)) await addInReverse(story, d, e);
    story.partition([a], [c, d, e]);
    story.partition([b], [d, e]);
    story.partition([c], [e]);
    await story.add(a, 'basket', 'tea');
    await story.add(e, 'basket', 'jam');
    await untilConverged(story);
    story.witness('crossed', await story.isShown(e, 'basket', 'tea'));
    // Gossip that is too slow misses the deadline only now and then.
    if (story.isCase(CASES.cutOffEnds))
      for (let i = 0; i < 15; i++) await addWhileCutOff(story, [a, e]);
  },
});
