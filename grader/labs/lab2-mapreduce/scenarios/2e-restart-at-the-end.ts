import { COORDINATOR, defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['E1'],
  points: 2,
  title: 'a coordinator that restarts after the last task ends the job without redoing it.',
  note: '09-mapreduce#the-journal',
  shape: 'story',
  witnesses: { restart: 'the coordinator restarted after all output files had been written' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    // Vary the task sizes. Equal tasks would go to the same workers again, whose cached results
    // would hide the rerun.
    const lengths = Array.from({ length: 12 }, () => dice.integer(50, 600));
    story.startJob({ lengths, reducers: 4, workers: 3 });
    story.witness('restart', await story.untilDone());
    // Give the coordinator time to write its journal.
    await story.sleep(500);
    const down = dice.integer(5, 1000);
    nemesis.crash(COORDINATOR, { for: down });
    await story.sleep(down + 1);
  },
});
