/** Part E: an example scenario that you can copy and adapt. Run: npm run open lab6e */
import { runScenario } from '#kit';
import { defineScenario, DISTANT_LINK, runLoad } from '#kit/lab6';
import { expect, test } from 'vitest';

const tenReplicas = defineScenario({
  steps: ['E1'],
  title: 'every add reaches all 10 replicas within 600 ms.',
  network: DISTANT_LINK,
  options: { limits: { longest: 600 } },
  async run(story) {
    await runLoad(story, { replicas: 10 });
  },
});

test('E1: every add reaches all 10 replicas within 600 ms', async () => {
  const { run, timeline } = await runScenario(tenReplicas, { lab: 'lab6' });
  expect(run.verdict, timeline()).toBe('pass');
});
