/** Part B: two scenarios to run and use as templates. npm run open lab7b */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab7';
import { expect, test } from 'vitest';

const twoProposers = defineScenario({
  steps: ['B1'],
  title: 'two concurrent calls return the same value.',
  async run(story) {
    await story.startServers('consensus', 3);
    // The lab's rules check every result.
    await Promise.all([story.propose('n1', 'x', 'tea'), story.propose('n2', 'x', 'jam')]);
    await story.propose('n3', 'x', 'too late');
  },
});

test('B1: two concurrent calls return the same value', async () => {
  const { run, timeline } = await runScenario(twoProposers, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});

const allRestart = defineScenario({
  steps: ['B6'],
  title: 'a decision survives a restart of all servers.',
  async run(story) {
    // Without these claims, the test is skipped.
    const need = { step: 'B6', claims: ['loss', 'restart'] };
    const servers = await story.startServers('consensus', 3, { need });
    await story.propose('n1', 'x', 'tea');
    await Promise.all(servers.map((server) => story.restart(server)));
    void story.propose('n3', 'x', 'jam');
    // Ends all faults and waits for pending calls.
    await story.heal();
  },
});

test('B6: a decision survives a restart of all servers', async () => {
  const { run, timeline } = await runScenario(allRestart, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});
