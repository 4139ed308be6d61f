import { COORDINATOR, defineScenario } from '#kit/lab2';

/** Just over the half second that a coordinator has to record a completed task. */
const TIME_TO_RECORD = 510;

const CASES = {
  lull: { seeds: [2], every: 2, name: 'only long tasks are running at the crash' },
  twice: { seeds: [3, 5, 7], every: 8, name: 'the coordinator restarts twice' },
};

export default defineScenario({
  steps: ['E1'],
  points: 6,
  title: 'a coordinator that restarts during the map phase resumes the job.',
  note: '09-mapreduce#the-journal',
  shape: 'story',
  cases: CASES,
  witnesses: { middle: 'the coordinator crashed partway through the map phase' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    // In a lull, only long tasks are running, so no later completion triggers an overdue save.
    const hasLull = story.isCase(CASES.lull);
    const lengths = Array.from({ length: hasLull ? dice.integer(5, 8) : 24 }, () =>
      dice.integer(200, 500),
    );
    const longTasks = hasLull ? [1200, 1200, 1200] : [];
    story.startJob({ lengths: [...lengths, ...longTasks], workers: 3 });
    const enough = hasLull ? lengths.length : dice.integer(12, 18);
    await story.untilOrDone(() => story.mappedInputs.size >= enough);
    if (hasLull) await story.sleep(TIME_TO_RECORD);
    story.witness('middle', story.mappedInputs.size < lengths.length + longTasks.length);
    const down = dice.integer(10, 2000);
    nemesis.crash(COORDINATOR, { for: down });
    await story.sleep(down + 1);
    // Some seeds stop here, because a second restart could rescue a stuck coordinator.
    if (!story.isCase(CASES.twice)) return;

    // Restart again, to check that new saves keep what was recorded before the first crash.
    const more = story.mapRuns.length + story.workers.length + 1;
    await story.untilOrDone(() => story.mapRuns.length >= more);
    nemesis.crash(COORDINATOR, { for: down });
    await story.sleep(down + 1);
  },
});
