/** Part B: an example scenario to run or copy. Run it with `npm run open lab1b`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test } from 'vitest';

const lostReply = defineScenario({
  steps: ['B2'],
  points: 0,
  title: 'a deposit whose reply was lost is executed only once.',
  note: '05-exactly-once#name-the-call',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    await story.deposit('c1');
    story.nemesis.endAllFaults();
    await story.balance('c1');
  },
});

test('B2: a deposit whose reply was lost is executed only once', async () => {
  const { run, timeline } = await runScenario(lostReply, { lab: 'lab1' });
  expect(run.verdict, timeline()).toBe('pass');
});
