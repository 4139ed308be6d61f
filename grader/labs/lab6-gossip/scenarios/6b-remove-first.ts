import { defineScenario, endBeforeArrival } from '#kit/lab6';

export default defineScenario({
  steps: ['B3'],
  points: 2,
  title: 'a remove supersedes an add even on a replica that receives the add later.',
  note: '26-merging#sets-and-tombstones',
  shape: 'story',
  witnesses: { ended: 'a replica removed an item that a third replica had not received yet' },
  async run(story) {
    story.witness('ended', await endBeforeArrival(story, 'add'));
  },
});
