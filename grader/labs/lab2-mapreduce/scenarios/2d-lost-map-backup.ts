import { defineScenario, loseBackups } from '#kit/lab2';

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: "a slow map task gets a new backup if the first one's worker crashes.",
  note: '09-mapreduce#stragglers',
  shape: 'story',
  seeds: 2,
  witnesses: { lost: 'a worker crashed while it ran a backup' },
  options: { forgivesForm: true },
  async run(story) {
    story.witness('lost', await loseBackups(story, 'map'));
  },
});
