import { proposeSequentially, defineScenario, SLOW_NETWORK, catchUpSlowly } from '#kit/lab3';
import { seedNumber } from '#kit/wide';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'servers commit commands even if a round trip takes 100 ms.',
  note: '12-raft-log#commit',
  cites: 'Raft §5.6',
  shape: 'story',
  network: SLOW_NETWORK,
  witnesses: { agreed: 'three servers applied three commands in sequence' },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    await story.waitForLeader();
    story.witness('agreed', await proposeSequentially(story, 3));
    if (seedNumber(story) % 2 === 0) await catchUpSlowly(story, 2);
  },
});
