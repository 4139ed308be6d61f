/** Part C: an example scenario that you can copy and adapt. Run: npm run open lab6c */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab6';
import { expect, test } from 'vitest';

const movingClient = defineScenario({
  steps: ['C1'],
  title: 'a client that crosses a partition does not lose its own write.',
  async run(story) {
    story.startReplicas(2);
    story.partition(['n1'], ['n2']);
    // The last argument is the session ID. `story` tracks each session's token.
    await story.add('n1', 'cart', 'tea', 'c1');
    await story.read('n2', 'cart', 'c1');
    await story.remove('n2', 'cart', 'tea', 'c1');
    await story.healAndRead();
    await story.read('n2', 'cart', 'c1');
  },
});

test('C1: a client that crosses a partition does not lose its own write', async () => {
  const { run, timeline } = await runScenario(movingClient, { lab: 'lab6' });
  expect(run.verdict, timeline()).toBe('pass');
});
