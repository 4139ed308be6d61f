/** Part B: an example scenario that you can copy and adapt. Run: npm run open lab2 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab2';
import { expect, test } from 'vitest';

const threeWorkers = defineScenario({
  steps: ['B1'],
  points: 0,
  title: 'three workers share twelve map tasks.',
  note: '09-mapreduce#the-model',
  shape: 'story',
  witnesses: {},
  async run(story) {
    const lengths = Array.from({ length: 12 }, () => 150);
    story.startJob({ lengths, workers: 3 });
    story.nemesis.endAllFaults();
    await story.untilDone();
  },
});

test('B1: three workers share twelve map tasks', async () => {
  const { run, timeline } = await runScenario(threeWorkers, { lab: 'lab2' });
  expect(run.verdict, timeline()).toBe('pass');
});
