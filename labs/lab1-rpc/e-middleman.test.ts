/** Part E: an example scenario to run or copy. Run it with `npm run open lab1e`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test } from 'vitest';

const alteredAmount = defineScenario({
  steps: ['E1'],
  points: 0,
  title: 'a request whose amount was altered in transit is not executed.',
  note: '05-exactly-once#middleman',
  shape: 'story',
  witnesses: {},
  async run(story) {
    const key = 'of c1 and the bank alone';
    story.addBank({ keys: { c1: key } });
    story.addNode('c1', { clients: 1, keys: { bank: key } });
    story.nemesis.tamper({ from: 'c1', kind: 'request', times: 1 }, (message) => {
      const { args, ...rest } = message as { args: object };
      return { ...rest, args: { ...args, amount: 1000 } };
    });
    await story.deposit('c1');
  },
});

test('E1: a request whose amount was altered in transit is not executed', async () => {
  const { run, timeline } = await runScenario(alteredAmount, { lab: 'lab1' });
  expect(run.verdict, timeline()).toBe('pass');
});
