import { defineScenario, endBeforeArrival } from '#kit/lab6';

export default defineScenario({
  steps: ['B2'],
  points: 1,
  title: 'a put replaces a value even on a replica that receives the old value later.',
  note: '26-merging#registers-and-siblings',
  shape: 'story',
  witnesses: { ended: 'a replica replaced a value that a third replica had not received yet' },
  async run(story) {
    story.witness('ended', await endBeforeArrival(story, 'put'));
  },
});
