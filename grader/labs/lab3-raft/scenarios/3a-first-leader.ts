import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'servers that have just started elect a leader.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: { led: 'a leader was elected' },
  async run(story) {
    story.startServers(story.dice.pick([3, 4, 5]));
    story.world.declareCalm();
    story.witness('led', (await story.waitForLeader({ within: 8000 })) !== undefined);
    await story.sleep(300);
  },
});
