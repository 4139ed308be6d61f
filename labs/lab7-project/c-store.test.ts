/** Part C: two scenarios to run and use as templates. npm run open lab7c */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab7';
import { expect, test } from 'vitest';

const twoRivals = defineScenario({
  steps: ['C1'],
  title: 'only one of two cas calls that expect the same value succeeds.',
  async run(story) {
    await story.startServers('store', 3);
    // The lab's rules check every result.
    await story.put('n1', 'lock', 'free');
    await Promise.all([story.cas('n2', 'lock', 'free', 'a'), story.cas('n3', 'lock', 'free', 'b')]);
    await story.get('n1', 'lock');
  },
});

test('C1: only one of two cas calls that expect the same value succeeds', async () => {
  const { run, timeline } = await runScenario(twoRivals, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});

const firstServerDies = defineScenario({
  steps: ['C3'],
  title: 'a write survives the death of its server.',
  async run(story) {
    // Without this claim, the test is skipped.
    await story.startServers('store', 3, { need: { step: 'C3', claims: ['failover'] } });
    await story.put('n1', 'lock', 'free');
    await story.sleep(5000);
    story.kill('n1');
    void story.cas('n2', 'lock', 'free', 'a');
    // Waits for pending calls. Dead servers aren't restarted.
    await story.heal();
    await story.get('n3', 'lock');
  },
});

test('C3: a write survives the death of its server', async () => {
  const { run, timeline } = await runScenario(firstServerDies, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});
