/** Part E: an example scenario that you can copy and adapt. Run: npm run open lab2 */
import { runScenario } from '#kit';
import { COORDINATOR, defineScenario } from '#kit/lab2';
import { expect, test } from 'vitest';

const restart = defineScenario({
  steps: ['E1'],
  points: 0,
  title: 'a restarted coordinator finishes the job.',
  note: '09-mapreduce#the-journal',
  shape: 'story',
  witnesses: {},
  async run(story) {
    // Tasks of equal length would be reassigned to the same workers, which still have the output.
    story.startJob({ lengths: [500, 100, 300, 200, 600, 150, 400, 2600, 2800, 3000], workers: 3 });
    await story.untilOrDone(() => story.mappedInputs.size >= 7);
    // A task that was completed half a second before the crash must not run again.
    await story.sleep(600);
    story.nemesis.crash(COORDINATOR, { for: 50 });
    await story.sleep(60);
    story.nemesis.endAllFaults();
    await story.untilDone();
  },
});

test('E1: a restarted coordinator finishes the job', async () => {
  const { run, timeline } = await runScenario(restart, { lab: 'lab2' });
  expect(run.verdict, timeline()).toBe('pass');
});
