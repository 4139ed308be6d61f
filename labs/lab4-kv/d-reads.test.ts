/** Part D: a scenario to run and use as a template. npm run open lab4 */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab4';
import { expect, test } from 'vitest';

const everybodyAnswers = defineScenario({
  steps: ['D2'],
  points: 0,
  title: 'each of five servers answers a read.',
  note: '18-replicated-kv#follower-reads',
  shape: 'story',
  witnesses: {},
  async run(story) {
    const servers = story.startReadIndexServers(5);
    story.startClients(['c1']);
    await story.waitForLeader();
    await story.put('c1');
    await story.sleep(600);
    for (const server of servers) await story.askGet('c1', server);
    await story.settle('c1');
  },
});

test('D2: each of five servers answers a read', async () => {
  const { run, timeline } = await runScenario(everybodyAnswers, { lab: 'lab4' });
  expect(run.verdict, timeline()).toBe('pass');
});
