/** Part D: an example scenario to run or copy. Run it with `npm run open lab1d`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test } from 'vitest';

const crashAfterPromise = defineScenario({
  steps: ['D2'],
  points: 0,
  title: 'an intent is carried out even if the client crashes right after `intend`.',
  note: '05-exactly-once#intents',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.addBank();
    story.addNode('c1', { durable: true });
    await story.intend('c1', 'rent', 'deposit', { account: 'alice', amount: 10 });
    story.nemesis.crash('c1', { for: 100 });
    await story.sleep(200);
    await story.outcome('c1', 'rent');
  },
});

test('D2: an intent is carried out even if the client crashes right after `intend`', async () => {
  const { run, timeline } = await runScenario(crashAfterPromise, { lab: 'lab1' });
  expect(run.verdict, timeline()).toBe('pass');
});
