/** Part C: a scenario to run and use as a template. npm run open lab4 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab4';
import { expect, test } from 'vitest';

const allRestart = defineScenario({
  steps: ['C1'],
  points: 0,
  title: 'all servers restart from their snapshots, and no write is lost.',
  note: '18-replicated-kv#log-compaction',
  shape: 'story',
  witnesses: {},
  async run(story) {
    const servers = story.startServers(3);
    story.startClients(['c1']);
    await story.waitForLeader();
    for (let i = 0; i < 70; i++) await story.append('c1', { key: `key ${i % 5}` });
    story.crash(...servers);
    await story.sleep(100);
    story.restart(...servers);
    await story.settle('c1');
  },
});

test('C1: all servers restart from their snapshots, and no write is lost', async () => {
  const { run, timeline } = await runScenario(allRestart, { lab: 'lab4' });
  expect(run.verdict, timeline()).toBe('pass');
});
