import { COORDINATOR, defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['E1'],
  points: 3,
  title: 'a coordinator that restarts during the reduce phase reruns no map tasks.',
  note: '09-mapreduce#the-journal',
  shape: 'story',
  witnesses: { reducing: 'the coordinator crashed partway through the reduce phase' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    // Vary the task sizes. Equal tasks would go to the same workers again, whose cached results
    // would hide the rerun.
    const lengths = Array.from({ length: 12 }, () => dice.integer(50, 600));
    let reduced = 0;
    story.onProbe('reduced', () => void reduced++);
    story.startJob({ app: 'invertedIndex', lengths, reducers: 8, workers: 3 });
    const enough = dice.integer(8, 20);
    await story.untilOrDone(() => reduced >= enough);
    story.witness('reducing', !story.isDone);
    const down = dice.integer(10, 2000);
    nemesis.crash(COORDINATOR, { for: down });
    await story.sleep(down + 1);
  },
});
