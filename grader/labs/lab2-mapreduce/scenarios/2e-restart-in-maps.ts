import { COORDINATOR, defineScenario } from '#kit/lab2';

export default defineScenario({
  steps: ['E1'],
  points: 6,
  title: 'a coordinator that restarts during the map phase resumes the job.',
  note: '09-mapreduce#the-journal',
  shape: 'story',
  witnesses: { middle: 'the coordinator crashed partway through the map phase' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const lengths = Array.from({ length: 24 }, () => dice.integer(200, 500));
    story.startJob({ lengths, workers: 3 });
    const enough = dice.integer(12, 18);
    await story.untilOrDone(() => story.mappedInputs.size >= enough);
    story.witness('middle', story.mappedInputs.size < lengths.length);
    const down = dice.integer(10, 2000);
    nemesis.crash(COORDINATOR, { for: down });
    await story.sleep(down + 1);
  },
});
