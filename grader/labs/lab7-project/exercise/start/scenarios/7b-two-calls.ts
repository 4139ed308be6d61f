/** A custom scenario. Keep it small, so that a failing run is short and easy to read. */
import { defineScenario } from '#kit/lab7';

export default defineScenario({
  steps: ['B2'],
  points: 1,
  title: 'two calls in a row agree although messages are lost.',
  note: '',
  shape: 'story',
  witnesses: {},
  async run(story) {
    await story.startServers('consensus', 3);
    story.nemesis.setDials({ loss: 0.3 });
    await story.within(1000, story.propose('n1', 'x', 'tea'));
    await story.within(1000, story.propose('n2', 'x', 'jam'));
    await story.heal();
  },
});
