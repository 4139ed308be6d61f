/** Part A: an example scenario to run or copy. Run it with `npm run open lab1a`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test } from 'vitest';

const lostRequest = defineScenario({
  steps: ['A3'],
  points: 0,
  title: 'a call whose first request is lost still gets a reply.',
  note: '04-messages-and-rpc#every-call-ends',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'c1', kind: 'request', times: 1 });
    await story.deposit('c1');
    // There are no more faults, so the next call must get a reply.
    story.nemesis.endAllFaults();
    await story.balance('c1');
  },
});

test('A3: a call whose first request is lost still gets a reply', async () => {
  const { run, timeline } = await runScenario(lostRequest, { lab: 'lab1' });
  expect(run.verdict, timeline()).toBe('pass');
});
