/** Part C: a sample scenario to run and copy. Run with `npm run open lab3`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab3';
import { expect, test } from 'vitest';

const everyone = defineScenario({
  steps: ['C1'],
  points: 0,
  title: 'committed commands survive when all servers crash and restart.',
  note: '14-raft-persistence#after-a-restart',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startServers(3);
    await story.proposeToLeader('before');
    await story.until(() => story.isAppliedBy('before', 3));
    const crashes = story.serverIds.map((id) => story.nemesis.crash(id));
    await story.sleep(100);
    for (const crash of crashes) crash.end();
    story.nemesis.endAllFaults();
    await story.proposeToLeader('after');
    await story.sleep(2000);
  },
});

test('C1: committed commands survive when all servers crash and restart', async () => {
  const { run, timeline } = await runScenario(everyone, { lab: 'lab3' });
  expect(run.verdict, timeline()).toBe('pass');
});
