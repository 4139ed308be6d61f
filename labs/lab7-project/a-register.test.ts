/** Part A: two scenarios to run and use as templates. npm run open lab7a */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab7';
import { expect, test } from 'vitest';

const readElsewhere = defineScenario({
  steps: ['A1'],
  title: 'a get returns a value that was put on a different server.',
  async run(story) {
    await story.startServers('register', 3);
    // The lab's rules check every result.
    await story.put('n1', 'x', 'old');
    await story.put('n2', 'x', 'new');
    await story.get('n3', 'x');
  },
});

test('A1: a get returns a value that was put on a different server', async () => {
  const { run, timeline } = await runScenario(readElsewhere, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});

const missedWrite = defineScenario({
  steps: ['A2'],
  title: 'a get sees a write that its server missed.',
  async run(story) {
    // Without this claim, the test is skipped.
    await story.startServers('register', 3, { need: { step: 'A2', claims: ['loss'] } });
    const deaf = story.nemesis.drop({ from: ['n1', 'n2'], to: 'n3' });
    // Calls have no deadline while messages are being lost, so the scenario limits its wait.
    await story.within(1000, story.put('n1', 'x', 'new'));
    deaf.lift();
    void story.get('n3', 'x');
    // Ends all faults and waits for pending calls.
    await story.heal();
  },
});

test('A2: a get sees a write that its server missed', async () => {
  const { run, timeline } = await runScenario(missedWrite, { lab: 'lab7' });
  expect(run.verdict, timeline()).toBe('pass');
});
