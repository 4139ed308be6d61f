/** Part C: an example scenario to run or copy. Run it with `npm run open lab1c`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test } from 'vitest';

const crashAfterSave = defineScenario({
  steps: ['C1'],
  points: 0,
  title: 'a deposit executed before a crash is not repeated after the restart.',
  note: '05-exactly-once#one-save',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    const deposit = story.deposit('c1');
    await story.until(() => story.books()?.receipts === 1); // The bank has saved the deposit.
    story.nemesis.crash('bank', { for: 100 });
    await deposit;
  },
});

test('C1: a deposit executed before a crash is not repeated after the restart', async () => {
  const { run, timeline } = await runScenario(crashAfterSave, { lab: 'lab1' });
  expect(run.verdict, timeline()).toBe('pass');
});
