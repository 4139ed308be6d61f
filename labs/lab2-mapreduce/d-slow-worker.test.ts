/** Part D: an example scenario that you can copy and adapt. Run: npm run open lab2 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab2';
import { expect, test } from 'vitest';

const oneSlowWorker = defineScenario({
  steps: ['D1'],
  points: 0,
  title: 'the job finishes on time even if one worker is slow.',
  note: '09-mapreduce#stragglers',
  shape: 'story',
  witnesses: {},
  extraRules: ['backs-up-stragglers'],
  async run(story) {
    story.startJob({ lengths: [200, 200, 200, 200, 200, 200], workers: 3 });
    story.nemesis.beginFault({ kind: 'slow-node', node: 'w2', factor: 50 });
    story.world.declareCalm();
    await story.untilDone();
  },
});

test('D1: the job finishes on time even if one worker is slow', async () => {
  const { run, timeline } = await runScenario(oneSlowWorker, { lab: 'lab2' });
  expect(run.verdict, timeline()).toBe('pass');
});
