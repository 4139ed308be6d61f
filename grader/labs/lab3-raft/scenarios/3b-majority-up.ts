import { proposeSequentially, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'a leader and one follower can commit without the third server.',
  note: '12-raft-log#committing-entries',
  cites: 'Raft §5.3',
  shape: 'story',
  witnesses: { agreed: 'both running servers applied a command' },
  async run(story) {
    const { dice } = story;
    story.startServers(3);
    story.crash(dice.pick(story.serverIds));
    story.world.declareCalm();
    await story.waitForLeader();
    story.witness('agreed', await proposeSequentially(story, dice.integer(1, 4)));
    await story.sleep(100);
  },
});
