import { defineScenario, healAndConverge, setUpReplicas } from '#kit/lab6';

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'all adds reach all replicas, even if half of the messages were lost.',
  note: '25-gossip#anti-entropy',
  shape: 'story',
  witnesses: { lost: 'a message was lost' },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('drop', () => story.witness('lost'));
    const replicas = await setUpReplicas(story);
    nemesis.setDials({ loss: 0.5 });
    for (let i = 1; i <= 15; i++) {
      await story.add(dice.pick(replicas), 'basket', `item${i}`);
      await story.sleep(200);
    }
    await story.sleep(2000);
    await story.untilWitnessed('lost');
    await healAndConverge(story);

    story.note(`${replicas[0]} is cut off during one add. During the next one, it can only send.`);
    const isolation = nemesis.isolate(replicas[0]);
    await story.add(replicas[0], 'basket', 'lost');
    await story.sleep(1);
    nemesis.drop({ to: replicas[0] });
    isolation.end();
    await story.add(replicas[0], 'basket', 'next');
    await story.sleep(1000);
  },
});
