/** Part C: an example scenario that you can copy and adapt. Run: npm run open lab2 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab2';
import { expect, test } from 'vitest';

const oneCrash = defineScenario({
  steps: ['C1'],
  points: 0,
  title: 'the job finishes even if a worker crashes during a map task.',
  note: '09-mapreduce#execute-again',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startJob({ lengths: [150, 150, 150, 150, 150, 150], workers: 3 });
    await story.untilOrDone(() => story.isMapping('w2'));
    story.nemesis.crash('w2');
    // The worker stays down, and there are no further faults.
    story.world.declareCalm();
    await story.untilDone();
  },
});

test('C1: the job finishes even if a worker crashes during a map task', async () => {
  const { run, timeline } = await runScenario(oneCrash, { lab: 'lab2' });
  expect(run.verdict, timeline()).toBe('pass');
});
